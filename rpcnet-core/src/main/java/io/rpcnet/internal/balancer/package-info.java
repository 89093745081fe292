/**
 * Connects to nodes, and chooses one for each call. Open {@link NodeConnections} first,
 * then {@link LoadBalancingSelector}.
 * <p>
 * The Javadoc of {@code io.rpcnet.client} describes the rules.
 */
@NullMarked
package io.rpcnet.internal.balancer;

import org.jspecify.annotations.NullMarked;
