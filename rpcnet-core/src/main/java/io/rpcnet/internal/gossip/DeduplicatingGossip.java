package io.rpcnet.internal.gossip;

import java.util.function.Predicate;

import io.scalecube.cluster.Member;
import io.scalecube.cluster.gossip.GossipProtocol;
import io.scalecube.cluster.transport.api.Message;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Starts a gossip only for a record that other members are not already gossiping. The
 * engine starts one for each member that it finds in a SYNC_ACK, and on every member for
 * one that is LEAVING. Runs on the thread of the engine.
 *
 * @param gossip the engine's gossip protocol
 * @param throttle remembers the records that are being gossiped
 * @param timer runs the periods of the gossip protocol
 * @param left tests whether a node has left before it could join; gossip about it is only
 * passed on
 */
record DeduplicatingGossip(GossipProtocol gossip, GossipThrottle throttle, GossipTimer timer,
		Predicate<Member> left) implements GossipProtocol {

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
		return this.gossip.listen().filter((message) -> {
			MembershipRecords records = MembershipRecords.of(message);
			this.throttle.remember(records);
			this.timer.wake();
			return records.members().stream().noneMatch(this.left);
		});
	}

	@Override
	public Mono<String> spread(Message message) {
		if (!this.throttle.remember(MembershipRecords.of(message))) {
			return Mono.empty();
		}
		this.timer.wake();
		return this.gossip.spread(message);
	}

}
