/**
 * The RPC listener. Start with {@link io.rpcnet.transport.RpcServer}.
 */
@NullMarked
package io.rpcnet.transport;

import org.jspecify.annotations.NullMarked;
