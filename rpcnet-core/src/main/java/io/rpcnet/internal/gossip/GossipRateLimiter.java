package io.rpcnet.internal.gossip;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

import io.scalecube.cluster.membership.MembershipProtocolImpl;
import io.scalecube.cluster.transport.api.Message;
import org.jspecify.annotations.Nullable;

/**
 * Limits how much is read from one connection: far more than a member sends, and far less
 * than would keep the engine from hearing others. A connection above the limit is paused,
 * and all paused connections share the rate of one. Runs on a single event loop.
 */
final class GossipRateLimiter {

	private static final int PERMITS_PER_SECOND = 250;

	private static final int MAX_PERMITS = 500;

	private static final int FIRST_PERMITS = 50;

	// A message takes one permit, and more for its length and the members in its response
	private static final int BYTES_PER_PERMIT = 1024;

	private static final int MEMBERS_PER_PERMIT = 16;

	private final AtomicInteger paused;

	private final LongSupplier clock;

	private double permits = FIRST_PERMITS;

	private long refilled;

	private boolean waiting;

	/**
	 * Create the limiter of a connection.
	 * @param paused counts the paused connections of the same listener
	 * @param clock the time in nanoseconds, from any origin
	 */
	GossipRateLimiter(AtomicInteger paused, LongSupplier clock) {
		this.paused = paused;
		this.clock = clock;
		this.refilled = clock.getAsLong();
	}

	/**
	 * Return the number of members that the response to a message lists.
	 */
	static int responseSize(Message message, @Nullable KnownMembers members) {
		return (members != null && MembershipProtocolImpl.SYNC.equals(message.qualifier())) ? members.count() : 0;
	}

	/**
	 * Count a message.
	 * @param length its length in bytes
	 * @param members the number of members that its response lists, or 0
	 * @return whether the next message may be read at once
	 */
	boolean consume(int length, int members) {
		this.permits -= 1 + (double) length / BYTES_PER_PERMIT + (double) members / MEMBERS_PER_PERMIT;
		return this.permits >= 0;
	}

	/**
	 * Pause the connection if it is above the limit.
	 * @return the time to wait in milliseconds before calling this again, or null to go
	 * on
	 */
	@Nullable Long pause() {
		resume();
		double perMillisecond = PERMITS_PER_SECOND / (1.0 + this.paused.get()) / TimeUnit.SECONDS.toMillis(1);
		long now = this.clock.getAsLong();
		double passed = (double) (now - this.refilled) / TimeUnit.MILLISECONDS.toNanos(1);
		this.refilled = now;
		this.permits = Math.min(MAX_PERMITS, this.permits + passed * perMillisecond);
		if (this.permits >= 0) {
			return null;
		}
		this.waiting = true;
		this.paused.incrementAndGet();
		return 1 + (long) (-this.permits / perMillisecond);
	}

	/**
	 * End the pause, if there is one.
	 */
	void resume() {
		if (this.waiting) {
			this.waiting = false;
			this.paused.decrementAndGet();
		}
	}

}
