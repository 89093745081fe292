package io.rpcnet.internal.gossip;

import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import io.scalecube.cluster.Member;
import io.scalecube.cluster.membership.MemberStatus;
import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.log.RecentMessages;

/**
 * Tracks the members of the cluster, and rejects records about them that cannot be true.
 * The engine would accept every record, and would keep some of them for good.
 * <p>
 * A member never changes its address. Its incarnation rises by one each time that it
 * changes or refutes a suspicion; a record with a much higher one could have the member
 * removed, as the member could not refute it. Such a record is accepted only from the
 * member itself, in response to an {@link IncarnationCheck}. A stranger, which is a node
 * that has not joined yet, is not accepted as suspected. If it is alive, the engine asks
 * it directly, and only a limited number at a time. If it is leaving, it no longer joins.
 * Repetitions within a second are dropped.
 * <p>
 * Thread-safe.
 */
public final class KnownMembers {

	/** The reason for a rejection that is not worth a log line. */
	static final String UNREPORTED = "";

	static final int MAX_NODES = 4096;

	private static final int MAX_STRANGERS = 1024;

	// The engine tries to reach a stranger for three seconds
	private static final long STRANGER_TIME = TimeUnit.SECONDS.toNanos(10);

	private final Suspicions suspicions = new Suspicions();

	private final LongSupplier clock;

	private final Map<String, KnownNode> members = new HashMap<>();

	// Oldest first
	private final Map<String, KnownNode> strangers = new LinkedHashMap<>();

	private final RecentMessages joinFailures = new RecentMessages();

	private Consumer<String> gapListener = (id) -> {
	};

	private @Nullable Member self;

	private boolean leaving;

	private @Nullable String foreignNamespace;

	public KnownMembers() {
		this(System::nanoTime);
	}

	KnownMembers(LongSupplier clock) {
		this.clock = clock;
	}

	/**
	 * Begin to check records.
	 * @param self this node, as the engine names it
	 * @param gapListener receives the id of each member whose record is rejected because
	 * of its incarnation, on the thread of the engine
	 */
	synchronized void begin(Member self, Consumer<String> gapListener) {
		this.self = self;
		this.gapListener = gapListener;
		// With half the rate that others accept, so that they accept what this node does
		this.members.put(self.id(), new KnownNode(self.address(), 0, 1, this.clock.getAsLong()));
	}

	/**
	 * Return the correlation id with which a member can confirm any incarnation. It must
	 * be sent only to that member.
	 */
	synchronized String secretOf(Member member) {
		KnownNode known = known(member);
		if (known.secret == null) {
			known.secret = UUID.randomUUID().toString();
		}
		return known.secret;
	}

	/**
	 * Count a change of this node, so that it can refute a suspicion after any number of
	 * changes.
	 * @return the new incarnation; the engine's can be higher after a refutation
	 */
	synchronized int countChange(Member self) {
		KnownNode known = known(self);
		known.suspected = false;
		return ++known.incarnation;
	}

	private KnownNode known(Member member) {
		return Objects.requireNonNull(this.members.get(member.id()));
	}

	/**
	 * Reject all further records about this node. While it is leaving, the engine would
	 * refute each of them with another gossip.
	 */
	synchronized void leave() {
		this.leaving = true;
	}

	synchronized boolean isLeaving() {
		return this.leaving;
	}

	synchronized boolean isSelf(Member member) {
		return this.self != null && member.id().equals(this.self.id());
	}

	/**
	 * Return a namespace whose members send gossip to this node although it is in
	 * another.
	 * @return the last such namespace, or null
	 */
	public synchronized @Nullable String foreignNamespace() {
		return this.foreignNamespace;
	}

	/** Return why other nodes could not join through this one recently. */
	public List<String> joinFailures() {
		return this.joinFailures.all();
	}

	void recordJoinFailure(String address, String reason) {
		this.joinFailures.add("The node at " + address + " cannot join: " + reason);
	}

	synchronized void joined(Member member) {
		this.suspicions.gone(member);
		KnownNode stranger = this.strangers.remove(member.id());
		this.members.put(member.id(), (stranger != null) ? stranger : newNode(member));
	}

	private KnownNode newNode(Member member) {
		return new KnownNode(member.address(), KnownNode.UNKNOWN, 2, this.clock.getAsLong());
	}

	synchronized void gone(Member member) {
		this.members.remove(member.id());
		this.suspicions.gone(member);
	}

	/**
	 * Return the members that are suspected of having failed.
	 */
	public Suspicions suspicions() {
		return this.suspicions;
	}

	/**
	 * Return the number of members, this node included and strangers excluded.
	 */
	synchronized int count() {
		return this.members.size();
	}

	/**
	 * Return whether the id is that of a member or a stranger.
	 */
	synchronized boolean has(String id) {
		return this.members.containsKey(id) || this.strangers.containsKey(id);
	}

	/**
	 * Return whether a node has left before it could join. The engine's member list must
	 * not get such a record, because it would keep it for good. A record can reach that
	 * list in a SYNC, through {@link DeduplicatingGossip}, or when the request of
	 * {@link CachingMetadataStore} completes, so all three apply this rule.
	 */
	synchronized boolean hasLeft(Member member) {
		KnownNode stranger = this.strangers.get(member.id());
		return stranger != null && stranger.left;
	}

	/**
	 * Accept a received record, or reject it.
	 * @param gossiper the id of the member that started the gossip, or null for a record
	 * in a member list
	 * @param correlationId the correlation id of the message, if any
	 * @return as {@link #admit(Member, MemberStatus, int)}
	 */
	synchronized @Nullable String admit(@Nullable String gossiper, @Nullable String correlationId, Member member,
			MemberStatus status, int incarnation) {
		// The engine keeps the gossip numbers of each sender for good, even if the sender
		// never joins. A record that is dropped here must not count as received
		if (gossiper != null && !gossiper.equals(member.id()) && !has(gossiper)) {
			return UNREPORTED;
		}
		KnownNode known = (correlationId != null) ? this.members.get(member.id()) : null;
		if (known != null && Objects.equals(known.secret, correlationId)) {
			// Close the gap, so that the record is the next one
			known.incarnation = Math.max(known.incarnation, incarnation - 1);
		}
		String objection = admit(member, status, incarnation);
		// A gossip about such a node is still to be passed on
		return (objection == null && gossiper == null && hasLeft(member)) ? UNREPORTED : objection;
	}

	/**
	 * Accept a record and remember its content, or reject it.
	 * @return the reason for the rejection, which may be {@link #UNREPORTED}, or null if
	 * the record is accepted
	 */
	synchronized @Nullable String admit(Member member, MemberStatus status, int incarnation) {
		if (this.self != null && !member.namespace().equals(this.self.namespace())) {
			this.foreignNamespace = member.namespace();
			if (!areRelated(member.namespace(), this.self.namespace())) {
				recordJoinFailure(member.address(), "its 'rpcnet.cluster.namespace' is '" + member.namespace()
						+ "', not '" + this.self.namespace() + "'");
			}
		}
		if (this.leaving && isSelf(member)) {
			return UNREPORTED;
		}
		long now = this.clock.getAsLong();
		KnownNode known = this.members.get(member.id());
		if (known == null) {
			return admitStranger(member, status, incarnation, now);
		}
		if (!known.address.equals(member.address())) {
			return known.otherAddress();
		}
		if (known.isNews(status, incarnation)) {
			String objection = known.update(status, incarnation, now);
			if (objection == null && !isSelf(member)) {
				judge(member, status);
			}
			else if (!isSelf(member)) {
				this.gapListener.accept(member.id());
			}
			return objection;
		}
		return known.refresh(now) ? null : UNREPORTED;
	}

	/** Return whether two namespaces form one cluster, as a parent and its child do. */
	static boolean areRelated(String one, String other) {
		return one.equals(other) || one.startsWith(other + "/") || other.startsWith(one + "/");
	}

	private void judge(Member member, MemberStatus status) {
		switch (status) {
			case SUSPECT -> this.suspicions.suspected(member);
			case ALIVE -> this.suspicions.refuted(member);
			default -> this.suspicions.gone(member);
		}
	}

	private @Nullable String admitStranger(Member member, MemberStatus status, int incarnation, long now) {
		forgetStrangers(now);
		KnownNode stranger = this.strangers.get(member.id());
		if (stranger == null) {
			if (status == MemberStatus.SUSPECT) {
				return UNREPORTED;
			}
			if (this.strangers.size() >= MAX_STRANGERS || this.members.size() + this.strangers.size() >= MAX_NODES) {
				return "too many nodes have joined";
			}
			stranger = newNode(member);
			this.strangers.put(member.id(), stranger);
		}
		else if (!stranger.address.equals(member.address())) {
			return stranger.otherAddress();
		}
		else if (stranger.left || (!stranger.refresh(now) && !stranger.isNews(status, incarnation))) {
			return UNREPORTED;
		}
		stranger.left = status == MemberStatus.LEAVING;
		return stranger.isNews(status, incarnation) ? stranger.update(status, incarnation, now) : null;
	}

	private void forgetStrangers(long now) {
		Iterator<KnownNode> oldest = this.strangers.values().iterator();
		while (oldest.hasNext() && now - oldest.next().met > STRANGER_TIME) {
			oldest.remove();
		}
	}

	/**
	 * The state of one node, and a token bucket that limits how fast its incarnation may
	 * rise.
	 */
	private static final class KnownNode {

		private static final int UNKNOWN = -1;

		private static final long REPEAT_TIME = TimeUnit.SECONDS.toNanos(1);

		private static final int MAX_RISE = 1000;

		private static final int RISE_PER_SECOND = 100;

		private final String address;

		// Multiplies both limits
		private final int factor;

		private final long met;

		private @Nullable String secret;

		private int incarnation;

		private boolean suspected;

		private boolean left;

		private long heard;

		private double allowedRise;

		private long refilled;

		private KnownNode(String address, int incarnation, int factor, long now) {
			this.address = address;
			this.incarnation = incarnation;
			this.factor = factor;
			this.met = now;
			this.heard = now;
			this.refilled = now;
			this.allowedRise = (double) factor * MAX_RISE;
		}

		private String otherAddress() {
			return "it is registered with a different address, " + this.address;
		}

		// Returns false for a repetition that comes too soon
		private boolean refresh(long now) {
			if (now - this.heard < REPEAT_TIME) {
				return false;
			}
			this.heard = now;
			return true;
		}

		private boolean isNews(MemberStatus status, int incarnation) {
			return incarnation > this.incarnation
					|| (incarnation == this.incarnation && status == MemberStatus.SUSPECT && !this.suspected);
		}

		private @Nullable String update(MemberStatus status, int incarnation, long now) {
			double seconds = (double) (now - this.refilled) / TimeUnit.SECONDS.toNanos(1);
			this.refilled = now;
			this.allowedRise = Math.min((double) this.factor * MAX_RISE,
					this.allowedRise + seconds * this.factor * RISE_PER_SECOND);
			int rise = (this.incarnation != UNKNOWN) ? incarnation - this.incarnation : 0;
			if (rise > this.allowedRise) {
				return "its incarnation number increased too fast, to %d".formatted(incarnation);
			}
			this.allowedRise -= rise;
			this.incarnation = incarnation;
			this.suspected = status == MemberStatus.SUSPECT;
			this.heard = now;
			return null;
		}

	}

}
