/**
 * Connects to nodes, and chooses one for each call. Open {@link NodeConnections} first,
 * then {@link LoadBalancingSelector}.
 */
@NullMarked
package io.rpcnet.internal.balancer;

import org.jspecify.annotations.NullMarked;
