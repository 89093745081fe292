/**
 * Runs the protocol by which members find and lose each other, over mutual TLS, and
 * rejects hostile messages. Open {@link ScaleCubeProtocol} first, then
 * {@link GossipTransport}.
 * <p>
 * Each member probes another member twice a second. Three rules keep a slow member in the
 * cluster:
 * <ul>
 * <li>Any message from the member in the last two seconds proves that it is alive.</li>
 * <li>A node that is slow itself, or receives late responses from several members, probes
 * less often and waits up to eight times as long (Lifeguard's local health
 * awareness).</li>
 * <li>A suspected member is marked alive as soon as it refutes the suspicion.</li>
 * </ul>
 * <p>
 * If three members in a row are unresponsive, a node probes all members at once, and
 * removes those that do not respond within 6 seconds from its own member list.
 * <p>
 * A node adds a member only after that member has responded directly. It rejects reports
 * that a member is dead or has a different gossip address, and logs a warning about
 * rejected gossip. The gossip port has these fixed limits:
 * <ul>
 * <li>A TLS handshake that takes over 5 seconds closes the connection.</li>
 * <li>Above 4,096 connections in their handshake, the oldest is closed. Connections of
 * members do not count.</li>
 * <li>Above 4,096 established connections in either direction, the one that has been idle
 * longest is closed.</li>
 * <li>A message that is malformed or larger than 2 MB closes the connection.</li>
 * <li>A connection can send 250 messages per second, in bursts of up to 500, and each KB
 * counts as an additional message. Further messages wait, and all connections over the
 * limit share a single allowance of this rate.</li>
 * <li>A cluster has at most 4,096 members. At most 1,024 nodes join at a time, and
 * further nodes wait.</li>
 * </ul>
 */
@NullMarked
package io.rpcnet.internal.gossip;

import org.jspecify.annotations.NullMarked;
