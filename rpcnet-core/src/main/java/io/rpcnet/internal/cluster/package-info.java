/**
 * Tracks the members, and describes this node to them. Open {@link ScaleCubeMembership}
 * first. ScaleCube is called the engine here.
 * <p>
 * The Javadoc of {@code io.rpcnet.cluster} describes how a node joins.
 */
@NullMarked
package io.rpcnet.internal.cluster;

import org.jspecify.annotations.NullMarked;
