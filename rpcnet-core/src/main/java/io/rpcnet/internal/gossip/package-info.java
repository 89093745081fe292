/**
 * Runs the protocol by which members find and lose each other, over mutual TLS, and
 * rejects hostile messages. Open {@link ScaleCubeProtocol} first, then
 * {@link GossipTransport}.
 * <p>
 * The Javadoc of {@code io.rpcnet.cluster} describes its timings and limits.
 */
@NullMarked
package io.rpcnet.internal.gossip;

import org.jspecify.annotations.NullMarked;
