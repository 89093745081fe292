/**
 * Decides whether this node is ready, and whether a network partition separates it from
 * the other members. Open {@link ClusterReadiness} first.
 * <p>
 * The Javadoc of {@code io.rpcnet.cluster} describes the rules.
 */
@NullMarked
package io.rpcnet.internal.readiness;

import org.jspecify.annotations.NullMarked;
