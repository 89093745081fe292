/**
 * Typed clients. Start with {@link io.rpcnet.client.RpcClient}.
 */
@NullMarked
package io.rpcnet.client;

import org.jspecify.annotations.NullMarked;
