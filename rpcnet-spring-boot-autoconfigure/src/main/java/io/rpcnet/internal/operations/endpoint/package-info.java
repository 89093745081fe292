/**
 * The Actuator endpoint and the health indicators. Start with {@link RpcEndpoint}.
 */
@NullMarked
package io.rpcnet.internal.operations.endpoint;

import org.jspecify.annotations.NullMarked;
