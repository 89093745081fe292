/**
 * Handles incoming calls with the methods of services. Open {@link RpcResponder} first,
 * then {@link HandlerInvoker}.
 */
@NullMarked
package io.rpcnet.internal.server;

import org.jspecify.annotations.NullMarked;
