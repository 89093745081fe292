package io.rpcnet.internal.gossip;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.scalecube.cluster.Member;
import io.scalecube.cluster.gossip.GossipProtocol;
import io.scalecube.cluster.transport.api.Message;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Gossips that a member is ALIVE only if other members are not already doing so. The
 * engine gossips each member that it finds in a SYNC_ACK. Without this filter, each join
 * makes all nodes gossip the whole member list again. Thread-safe.
 */
final class DeduplicatingGossip implements GossipProtocol {

	/** The most rounds that gossip about a member needs to reach all nodes. */
	private static final int SPREADING = 20;

	private final Member self;

	private final GossipProtocol gossip;

	private final Rounds rounds;

	// By member id, the round in which an ALIVE record was received, oldest first
	private final Map<String, Long> gossiped = new LinkedHashMap<>();

	DeduplicatingGossip(Member self, GossipProtocol gossip, Rounds rounds) {
		this.self = self;
		this.gossip = gossip;
		this.rounds = rounds;
	}

	@Override
	public void start() {
		this.gossip.start();
	}

	@Override
	public void stop() {
		this.gossip.stop();
	}

	@Override
	public Flux<Message> listen() {
		return this.gossip.listen().doOnNext(this::recordGossiped);
	}

	/**
	 * Record that other nodes gossip the ALIVE members of a message.
	 */
	synchronized void recordGossiped(Message message) {
		Iterator<Long> oldest = this.gossiped.values().iterator();
		while (oldest.hasNext() && isOver(oldest.next())) {
			oldest.remove();
		}
		for (Member member : MembershipRecords.of(message).alive()) {
			this.gossiped.remove(member.id());
			if (!member.equals(this.self)) {
				this.gossiped.put(member.id(), this.rounds.current());
			}
		}
	}

	private boolean isOver(long round) {
		return this.rounds.current() - round > SPREADING;
	}

	@Override
	public Mono<String> spread(Message message) {
		return isNews(message) ? this.gossip.spread(message) : Mono.empty();
	}

	private synchronized boolean isNews(Message message) {
		List<Member> members = MembershipRecords.of(message).alive();
		if (members.isEmpty()) {
			return true;
		}
		Long round = this.gossiped.remove(members.get(0).id());
		return round == null || isOver(round);
	}

}
