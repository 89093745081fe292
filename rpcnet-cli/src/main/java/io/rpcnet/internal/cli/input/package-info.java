/**
 * Reads values from command-line arguments, files and standard input. Open
 * {@link io.rpcnet.internal.cli.input.Words} first.
 */
@NullMarked
package io.rpcnet.internal.cli.input;

import org.jspecify.annotations.NullMarked;
