package io.rpcnet.internal.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import io.scalecube.cluster.ClusterConfig;
import io.scalecube.cluster.Member;
import io.scalecube.cluster.membership.MembershipEvent;
import io.scalecube.cluster.membership.MembershipProtocolImpl;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.cluster.metadata.NodeCodec;
import io.rpcnet.internal.gossip.GossipNetwork;
import io.rpcnet.internal.gossip.MembershipRecords;
import io.rpcnet.internal.gossip.ScaleCubeProtocol;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * One run of the membership protocol, until this node has left.
 *
 * @param listener the bound listener
 * @param protocol the running protocol
 * @param joiner sends SYNC to the seeds
 * @param joined completes when another member has sent its member list, and the events of
 * the listed members were emitted
 */
record ScaleCubeEngine(GossipListener listener, ScaleCubeProtocol protocol, SeedJoiner joiner,
		CompletionStage<Void> joined) {

	private static final Logger logger = LoggerFactory.getLogger(ClusterMembership.class);

	private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(3);

	/**
	 * Start the protocol with this node as the only member. Joining continues in the
	 * background.
	 * @param self the encoded description of this node
	 * @param view the nodes of the cluster, which the events update
	 * @param contacts the addresses to join through
	 * @param reused receives each SYNC_ACK
	 * @param events receives membership events on the thread of the engine
	 */
	static ScaleCubeEngine start(MembershipSettings settings, GossipListener listener, byte[] self, ClusterView view,
			ContactPoints contacts, ReusedAddresses reused, Consumer<MembershipEvent> events) {
		GossipNetwork transport = listener.transport();
		// Without seeds, because the engine would contact them once and then hardly ever
		ClusterConfig config = ScaleCubeProfile.config()
			.metadata(self)
			.metadataCodec(new NodeCodec())
			.membership((membership) -> membership.namespace(settings.namespace()));
		try {
			ScaleCubeProtocol protocol = new ScaleCubeProtocol(transport, listener.knownMembers(), config, events);
			protocol.start();
			SeedJoiner joiner = new SeedJoiner(contacts, listener, view, protocol::syncMessage);
			CompletableFuture<Void> listed = new CompletableFuture<>();
			transport.listen()
				.filter((message) -> MembershipProtocolImpl.SYNC_ACK.equals(message.qualifier()))
				.doOnNext((message) -> listed.complete(null))
				.subscribe((message) -> reused.responded(message.sender(), joiner::isSeed,
						() -> MembershipRecords.of(message).members().stream().map(Member::address).toList()));
			protocol.inEachRound(joiner::sendSync);
			// The first member may be known from its SYNC, which lists no others
			CompletionStage<Void> joined = listed.thenCompose((received) -> view.firstOther())
				.thenCompose((found) -> protocol.listedMembersKnown().toFuture());
			return new ScaleCubeEngine(listener, protocol, joiner, joined);
		}
		catch (IOException | RuntimeException ex) {
			// Also ends the thread of the protocol
			transport.close();
			throw new FailureAnalyzedException(
					"Cluster membership cannot start: %s".formatted(GossipListener.reason(ex)),
					"Check that the host name of this machine can be resolved, for example by adding it to '/etc/hosts'.",
					ex);
		}
	}

	/**
	 * Return a future that completes when the members that a seed has listed are known,
	 * or no member is to be expected.
	 */
	CompletionStage<Void> decided() {
		return this.joiner.decided().thenCompose((found) -> this.protocol.listedMembersKnown().toFuture());
	}

	/**
	 * Publish a changed description of this node.
	 * @param self the encoded description
	 */
	void update(byte[] self) {
		this.protocol.update(self)
			.subscribe(null, (ex) -> logger.warn("Could not notify the other nodes of a change to this node", ex));
	}

	/**
	 * Replace the description of this node without notifying other members.
	 * @param self the encoded description
	 */
	void replace(byte[] self) {
		this.protocol.replace(self).subscribe(null, (ex) -> logger.debug("Could not replace the node description", ex));
	}

	/**
	 * Tell the others that this node leaves, then close everything. Returns at once.
	 * @param closed called when all is closed, after three seconds at the latest
	 */
	void leave(Runnable closed) {
		this.joiner.close();
		// Checks both directions: another node may already know this one while this one
		// does not know it yet
		if (!this.listener.transport().isConnected()) {
			close();
			closed.run();
			return;
		}
		// Closing blocks until the channels are closed, so it must not run on a thread of
		// the engine
		this.protocol.leave()
			.timeout(LEAVE_TIMEOUT, RpcScheduler.TIMERS.get())
			.onErrorComplete()
			.publishOn(RpcScheduler.BACKGROUND.get())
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
		this.joiner.close();
		this.protocol.close();
	}

}
