/**
 * Decides whether this node is ready, and whether it is cut off from the other members.
 * Open {@link ClusterReadiness} first.
 */
@NullMarked
package io.rpcnet.internal.readiness;

import org.jspecify.annotations.NullMarked;
