/**
 * Creates typed clients. Open {@link ProxyRpcClientFactory} first.
 */
@NullMarked
package io.rpcnet.internal.proxy;

import org.jspecify.annotations.NullMarked;
