/**
 * Auto-configuration of services. Start with
 * {@link io.rpcnet.service.RpcServiceAutoConfiguration}.
 */
@NullMarked
package io.rpcnet.service;

import org.jspecify.annotations.NullMarked;
