package io.rpcnet.internal.cluster;

import java.time.Duration;

import io.scalecube.cluster.ClusterConfig;
import io.scalecube.cluster.ClusterMath;

/**
 * The timing of ScaleCube's protocol, between the engine's own profiles for one machine
 * and for a network. A crash is noticed after
 * {@code suspicionMult × (⌊log2 n⌋ + 1) × ping interval} and one to three seconds, about
 * eight seconds in a cluster of ten.
 */
final class ScaleCubeProfile {

	private static final Duration PING_INTERVAL = Duration.ofMillis(500);

	private static final Duration PING_TIMEOUT = Duration.ofMillis(250);

	private static final int SUSPICION_MULTIPLIER = 3;

	private static final Duration GOSSIP_INTERVAL = Duration.ofMillis(100);

	// The engine's default of 3 makes members lose each other when a hundred start
	// together, because it sends too many messages
	private static final int GOSSIP_REPEATS = 2;

	private static final Duration SYNC_INTERVAL = Duration.ofSeconds(10);

	/** The time that a node needs to ask what has changed. */
	private static final Duration METADATA_TIME = Duration.ofMillis(200);

	private ScaleCubeProfile() {
	}

	static ClusterConfig config() {
		return ClusterConfig.defaultLanConfig()
			.failureDetector((config) -> config.pingInterval((int) PING_INTERVAL.toMillis())
				.pingTimeout((int) PING_TIMEOUT.toMillis()))
			.gossip((config) -> config.gossipInterval(GOSSIP_INTERVAL.toMillis()).gossipRepeatMult(GOSSIP_REPEATS))
			.membership((config) -> config.suspicionMult(SUSPICION_MULTIPLIER)
				.syncInterval((int) SYNC_INTERVAL.toMillis()));
	}

	/**
	 * Return how long a change of one node takes to reach all others. That is
	 * {@code repeats × (⌊log2 n⌋ + 1)} gossip periods, one period before the first of
	 * them, and the time in which the last node asks what has changed.
	 * @param nodes the number of nodes, this one included
	 * @see "A. Das, I. Gupta, A. Motivala, SWIM, 2002, section 4.1: infection-style
	 * dissemination takes a number of periods logarithmic in the size of the group"
	 */
	static Duration spreadTime(int nodes) {
		return Duration.ofMillis(ClusterMath.gossipDisseminationTime(GOSSIP_REPEATS, nodes, GOSSIP_INTERVAL.toMillis()))
			.plus(GOSSIP_INTERVAL)
			.plus(METADATA_TIME);
	}

}
