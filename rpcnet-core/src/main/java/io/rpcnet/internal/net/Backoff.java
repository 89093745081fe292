package io.rpcnet.internal.net;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Exponential delays with jitter. For a connection, they grow until it has lasted for a
 * while. Thread-safe.
 */
public final class Backoff {

	private static final Duration FIRST = Duration.ofMillis(50);

	private static final Duration LONGEST = Duration.ofSeconds(5);

	/** A connection that lasted longer resets the delay. */
	private static final Duration PROBATION = Duration.ofSeconds(1);

	/** Limits of the delay for a draining node, which may restart or take calls again. */
	private static final Duration MIN_WHILE_DRAINING = Duration.ofMillis(250);

	private static final Duration MAX_WHILE_DRAINING = Duration.ofSeconds(1);

	private final Duration first;

	private final Duration longest;

	/** In milliseconds. */
	private long next;

	/** In nanoseconds of {@code System.nanoTime()}; 0 before the first connection. */
	private long openedAt;

	/** Create the delays before a node is connected to again. */
	public Backoff() {
		this(FIRST, LONGEST);
	}

	public Backoff(Duration first, Duration longest) {
		this.first = first;
		this.longest = longest;
		this.next = first.toMillis();
	}

	/**
	 * Record that the node is connected.
	 */
	public synchronized void opened() {
		this.openedAt = System.nanoTime();
	}

	/**
	 * Record that the connection is closed, or about to be.
	 */
	public synchronized void ends() {
		// A server that accepts connections and closes them at once still fails
		if (this.openedAt != 0 && System.nanoTime() - this.openedAt > PROBATION.toNanos()) {
			this.next = this.first.toMillis();
		}
	}

	/**
	 * Return the next delay.
	 * @return the delay in milliseconds, random between half and all of the present one
	 */
	public synchronized long nextMillis() {
		long millis = this.next;
		this.next = Math.min(2 * millis, this.longest.toMillis());
		return ThreadLocalRandom.current().nextLong(millis / 2, millis + 1);
	}

	/**
	 * Return the delays for a draining node, which start from the present one.
	 * @return other delays
	 */
	public synchronized Backoff whileDraining() {
		Backoff draining = new Backoff();
		draining.next = Math.max(MIN_WHILE_DRAINING.toMillis(), Math.min(this.next, MAX_WHILE_DRAINING.toMillis()));
		return draining;
	}

}
