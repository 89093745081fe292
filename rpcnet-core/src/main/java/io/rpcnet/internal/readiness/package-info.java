/**
 * Decides whether this node is ready, and whether a network partition separates it from
 * the other members. Open {@link ClusterReadiness} first.
 * <p>
 * A joining node adopts the partition state of any member with the same
 * {@code expected-size} and {@code expected-role}, and otherwise behaves as in a new
 * cluster. A director that restarts in the smaller part therefore stays in the minority,
 * and a director that restores the majority may briefly report a partition.
 * <p>
 * A worker that the node's typed clients need is available only while it is connected.
 * The warning of an unready node names up to three unreachable workers.
 */
@NullMarked
package io.rpcnet.internal.readiness;

import org.jspecify.annotations.NullMarked;
