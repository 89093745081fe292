package io.rpcnet.internal.gossip;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.scalecube.cluster.Member;
import io.scalecube.cluster.gossip.GossipProtocol;
import io.scalecube.cluster.membership.MemberStatus;
import io.scalecube.cluster.transport.api.Message;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Spreads what a node learns about members, except if others already do. The engine
 * spreads each member that it finds in the answer to a question. So a node that joined
 * made all others spread all members again, and a busy cluster kept itself busy.
 * Thread-safe.
 */
final class DeduplicatingGossip implements GossipProtocol {

	/** How many rounds others need at most to tell everybody of a member. */
	private static final int SPREADING = 20;

	private final Member self;

	private final GossipProtocol gossip;

	private final Rounds rounds;

	// The round in which others were heard to tell of a living member, by its id. The
	// oldest is first
	private final Map<String, Long> told = new LinkedHashMap<>();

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
		return this.gossip.listen().doOnNext(this::told);
	}

	/**
	 * Remember that others tell of all living members in a message.
	 */
	synchronized void told(Message message) {
		Iterator<Long> oldest = this.told.values().iterator();
		while (oldest.hasNext() && isOver(oldest.next())) {
			oldest.remove();
		}
		for (Member member : living(message)) {
			this.told.remove(member.id());
			if (!member.equals(this.self)) {
				this.told.put(member.id(), this.rounds.current());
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
		List<Member> members = living(message);
		if (members.isEmpty()) {
			return true;
		}
		Long round = this.told.remove(members.get(0).id());
		return round == null || isOver(round);
	}

	private static List<Member> living(Message message) {
		Records records = new Records();
		try {
			records.writeObject(message.data());
		}
		catch (IOException ex) {
			// The transport will say why it cannot be sent
			return List.of();
		}
		return records.living;
	}

	/**
	 * Reads records by having them written, as their class is not public.
	 */
	private static final class Records extends ValueWriter {

		private final List<Member> living = new ArrayList<>();

		private @Nullable Member subject;

		Records() {
			super(OutputStream.nullOutputStream());
		}

		@Override
		public void writeObject(@Nullable Object value) throws IOException {
			if (value instanceof Member member) {
				this.subject = member;
			}
			else if (value == MemberStatus.ALIVE && this.subject != null) {
				this.living.add(this.subject);
			}
			super.writeObject(value);
		}

	}

}
