/**
 * Membership in the cluster: its events, and the registries of nodes and workers. Start
 * with {@link io.rpcnet.cluster.ClusterMembership}.
 */
@NullMarked
package io.rpcnet.cluster;

import org.jspecify.annotations.NullMarked;
