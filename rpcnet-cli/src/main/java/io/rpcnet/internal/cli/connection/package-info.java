/**
 * Connections to nodes: TLS, and the frames of RSocket. Open
 * {@link io.rpcnet.internal.cli.connection.Connection} first.
 */
@NullMarked
package io.rpcnet.internal.cli.connection;

import org.jspecify.annotations.NullMarked;
