/**
 * Connections to nodes: TLS, and the frames of RSocket. Open
 * {@link io.rpcnet.cli.connection.Connection} first.
 * <p>
 * The public types of this package serve the CLI and the web UI. They are not meant for
 * applications.
 */
@NullMarked
package io.rpcnet.cli.connection;

import org.jspecify.annotations.NullMarked;
