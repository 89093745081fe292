/**
 * Reads values from command-line arguments, files and standard input. Open
 * {@link io.rpcnet.cli.input.Words} first.
 */
@NullMarked
package io.rpcnet.cli.input;

import org.jspecify.annotations.NullMarked;
