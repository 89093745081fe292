/**
 * What applications can add to the answering of calls, such as
 * {@link io.rpcnet.service.RpcServerInterceptor}.
 */
@NullMarked
package io.rpcnet.service;

import org.jspecify.annotations.NullMarked;
