/**
 * Provides typed clients as beans, and injects them. Open {@link RpcClientFactoryBean}
 * first.
 */

@NullMarked
package io.rpcnet.internal.injection;

import org.jspecify.annotations.NullMarked;
