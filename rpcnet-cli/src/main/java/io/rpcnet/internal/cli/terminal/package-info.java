/**
 * Parses the command line, and writes results and messages to the terminal.
 */
@NullMarked
package io.rpcnet.internal.cli.terminal;

import org.jspecify.annotations.NullMarked;
