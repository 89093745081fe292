/**
 * Tracks the members, and describes this node to them. Open {@link ScaleCubeMembership}
 * first. ScaleCube is called the engine here.
 * <p>
 * Until it has joined, a node contacts its seeds twice a second: three random addresses
 * at first, and twice as many on each further attempt. Afterward, it contacts up to three
 * seeds that are not members every two seconds. Each attempt resolves the host names
 * again, but the JVM caches them for 30 seconds. A node that delays its startup also
 * waits for a seed whose name cannot be resolved yet, and can be shut down meanwhile.
 * <p>
 * A node keeps contacting up to 200 lost members for a day, so that a partition heals
 * even if no seed is running. Saved addresses are dropped after a day, because they may
 * belong to other machines by then, and are ignored if they are from another namespace.
 * {@link ReusedAddresses} warns if such an address leads to another cluster, except if
 * the node there is alone and could be the old member after a restart.
 */
@NullMarked
package io.rpcnet.internal.cluster;

import org.jspecify.annotations.NullMarked;
