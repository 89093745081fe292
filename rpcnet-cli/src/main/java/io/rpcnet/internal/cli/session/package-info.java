/**
 * Finds the nodes that a command addresses, and connects to them with the configured
 * credentials.
 */
@NullMarked
package io.rpcnet.internal.cli.session;

import org.jspecify.annotations.NullMarked;
