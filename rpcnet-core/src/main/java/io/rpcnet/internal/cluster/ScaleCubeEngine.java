package io.rpcnet.internal.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

import io.scalecube.cluster.ClusterConfig;
import io.scalecube.cluster.Member;
import io.scalecube.cluster.membership.MembershipEvent;
import io.scalecube.cluster.membership.MembershipProtocolImpl;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.gossip.GossipCodec;
import io.rpcnet.internal.gossip.GossipNetwork;
import io.rpcnet.internal.gossip.KnownMembers;
import io.rpcnet.internal.gossip.MembershipRecords;
import io.rpcnet.internal.gossip.ScaleCubeProtocol;
import io.rpcnet.internal.gossip.Suspicions;
import io.rpcnet.internal.net.AdvertisedAddress;
import io.rpcnet.internal.net.HostAndPort;

/**
 * One run of the membership protocol: from binding the listener until this node has left.
 */
final class ScaleCubeEngine {

	private static final Logger logger = LoggerFactory.getLogger(ClusterMembership.class);

	private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(3);

	private final MembershipSettings settings;

	private final NodeCodec nodes;

	private final GossipCodec codec = new GossipCodec();

	private final KnownMembers knownMembers = new KnownMembers();

	private final GossipNetwork transport;

	private final InetSocketAddress bound;

	private @Nullable ScaleCubeProtocol protocol;

	private volatile @Nullable SeedJoiner joiner;

	/**
	 * Bind the listener.
	 * @param network creates the transport, which passes received records to its argument
	 * @throws FailureAnalyzedException if the address cannot be bound
	 */
	ScaleCubeEngine(MembershipSettings settings, NodeCodec nodes, Function<KnownMembers, GossipNetwork> network) {
		this.settings = settings;
		this.nodes = nodes;
		this.transport = network.apply(this.knownMembers);
		this.bound = GossipListener.bind(this.transport, settings);
		this.transport
			.advertise(AdvertisedAddress.of(this.bound, settings.advertisedAddress(), settings.advertisedPort()));
		AdvertisedAddress.warnIfUnreachable(this.bound.getAddress(), address(), "rpcnet.cluster");
	}

	String address() {
		return this.transport.address();
	}

	int port() {
		return this.bound.getPort();
	}

	Suspicions suspicions() {
		return this.knownMembers.suspicions();
	}

	/**
	 * Start the protocol with this node as the only member. Joining continues in the
	 * background.
	 * @param self the encoded description of this node
	 * @param view the nodes of the cluster, which the listener updates
	 * @param lost members that disappeared, and may come back
	 * @param reused receives each SYNC_ACK
	 * @param listener receives membership events on the thread of the engine
	 */
	void start(byte[] self, ClusterView view, EarlierMembers lost, ReusedAddresses reused,
			Consumer<MembershipEvent> listener) {
		try {
			ScaleCubeProtocol protocol = new ScaleCubeProtocol(this.transport, this.codec, this.knownMembers,
					config(self), listener);
			this.protocol = protocol;
			protocol.start();
			reportResponses(reused);
			List<HostAndPort> neighbours = this.settings.neighbours().apply(this.bound);
			List<HostAndPort> seeds = this.settings.seeds().isEmpty() ? neighbours : this.settings.seeds();
			this.joiner = new SeedJoiner(seeds, this.settings.earlier(), lost, this.transport, this.bound, view,
					this.knownMembers, protocol::syncMessage);
			protocol.inEachRound(this.joiner::sendSync);
		}
		catch (IOException | RuntimeException ex) {
			close();
			throw new FailureAnalyzedException(
					"Cluster membership cannot start: %s".formatted(GossipListener.reason(ex)),
					"Check that the host name of this machine can be resolved, for example by adding it to '/etc/hosts'.",
					ex);
		}
	}

	private void reportResponses(ReusedAddresses reused) {
		this.transport.listen()
			.filter((message) -> MembershipProtocolImpl.SYNC_ACK.equals(message.qualifier()))
			.subscribe((message) -> reused.responded(message.sender(), this::isSeed,
					() -> MembershipRecords.of(message).members().stream().map(Member::address).toList()));
	}

	private boolean isSeed(String address) {
		SeedJoiner joiner = this.joiner;
		return joiner != null && joiner.isSeed(address);
	}

	/**
	 * Return whether another node could answer at a seed, which is also true if a seed
	 * cannot be looked up.
	 */
	CompletionStage<Boolean> hasOtherSeeds() {
		return (this.joiner != null) ? this.joiner.hasOthers() : CompletableFuture.completedFuture(false);
	}

	/**
	 * Return a future that completes when the members that a seed has listed are known,
	 * or no member is to be expected.
	 */
	CompletionStage<Void> decided() {
		ScaleCubeProtocol protocol = this.protocol;
		return (this.joiner != null && protocol != null)
				? this.joiner.decided().thenCompose((found) -> protocol.listedMembersKnown().toFuture())
				: CompletableFuture.completedFuture(null);
	}

	/**
	 * Return the problem of each seed, in sentences; null without seeds.
	 */
	@Nullable String describeSeeds() {
		return (this.joiner != null) ? this.joiner.describeSeeds() : null;
	}

	private ClusterConfig config(byte[] self) {
		// Without seeds, because the engine would ask them once and then hardly ever
		return ScaleCubeProfile.config()
			.metadata(self)
			.metadataCodec(this.nodes)
			.membership((config) -> config.namespace(this.settings.namespace()));
	}

	/**
	 * Publish a changed description of this node.
	 * @param self the encoded description
	 */
	void update(byte[] self) {
		ScaleCubeProtocol protocol = this.protocol;
		if (protocol != null) {
			protocol.update(self)
				.subscribe(null, (ex) -> logger.warn("Could not notify the other nodes of a change to this node", ex));
		}
	}

	/**
	 * Replace the description of this node without notifying other members.
	 * @param self the encoded description
	 */
	void replace(byte[] self) {
		ScaleCubeProtocol protocol = this.protocol;
		if (protocol != null) {
			protocol.replace(self).subscribe(null, (ex) -> logger.debug("Could not replace the node description", ex));
		}
	}

	/**
	 * Tell the others that this node leaves, then close everything. Returns at once.
	 * @param closed called when all is closed, after three seconds at the latest
	 */
	void leave(Runnable closed) {
		stopAsking();
		ScaleCubeProtocol protocol = this.protocol;
		// Checks both directions: another node may already know this one while this one
		// does not know it yet
		if (protocol == null || !this.transport.isConnected()) {
			close();
			closed.run();
			return;
		}
		// Closing blocks until the channels are closed, so it must not run on a thread of
		// the engine
		protocol.leave()
			.timeout(LEAVE_TIMEOUT)
			.onErrorComplete()
			.publishOn(Schedulers.boundedElastic())
			.doFinally((signal) -> {
				close();
				closed.run();
			})
			.subscribe();
	}

	/**
	 * Close everything without telling others, as in a crash.
	 */
	void close() {
		stopAsking();
		ScaleCubeProtocol protocol = this.protocol;
		if (protocol != null) {
			protocol.close();
		}
		else {
			this.transport.close();
		}
	}

	private void stopAsking() {
		if (this.joiner != null) {
			this.joiner.close();
		}
	}

}
