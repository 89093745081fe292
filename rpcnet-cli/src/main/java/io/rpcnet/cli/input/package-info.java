/**
 * Reads values from command-line arguments, files and standard input. Open
 * {@link io.rpcnet.cli.input.Words} first.
 * <p>
 * The public types of this package serve the CLI and the web UI. They are not meant for
 * applications.
 */
@NullMarked
package io.rpcnet.cli.input;

import org.jspecify.annotations.NullMarked;
