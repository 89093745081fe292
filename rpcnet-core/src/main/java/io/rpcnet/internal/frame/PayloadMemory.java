package io.rpcnet.internal.frame;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

import org.jspecify.annotations.Nullable;

/**
 * The memory that payloads in fragments take on all connections of this process together.
 * Thread-safe.
 * <p>
 * Above three eighths of this memory, peers wait before they send more: see
 * {@link InboundPacer}. Peers send fragments of several payloads by turns, and unfinished
 * payloads could wait for each other for ever. So one of them has the right to continue.
 * Above half of it all others are rejected, and above five eighths that one, too.
 * <p>
 * Responses are refused last, because their calls have been executed. A peer that stops
 * reading keeps its responses here for long, so it must leave room for all others.
 */
public final class PayloadMemory {

	/** What an application without calls needs, or half of a smaller heap. */
	private static final long RESERVED = 40L * 1024 * 1024;

	/** The memory of this process. */
	public static final PayloadMemory OF_PROCESS = new PayloadMemory(free(Runtime.getRuntime().maxMemory()));

	/** A payload that has not arrived by then leaves its right to another. */
	private static final long LONGEST_TURN = TimeUnit.SECONDS.toNanos(5);

	private final long eighth;

	/** Unfinished payloads, in bytes. */
	private final AtomicLong partial = new AtomicLong();

	/** Payloads in use: they end without further input. */
	private final AtomicLong whole = new AtomicLong();

	/** Responses that wait for their peers to read. */
	private final AtomicLong unsent = new AtomicLong();

	private final AtomicReference<@Nullable Turn> turn = new AtomicReference<>();

	private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();

	/**
	 * Create the memory.
	 * @param size how many bytes payloads may take
	 */
	PayloadMemory(long size) {
		this.eighth = size / 8;
	}

	private static long free(long heap) {
		// While a payload is passed on, it exists twice
		return (heap - Math.min(RESERVED, heap / 2)) / 2;
	}

	/**
	 * Record that unfinished payloads have grown, or shrunk if negative.
	 */
	void addPartial(long bytes) {
		this.partial.addAndGet(bytes);
		wakeIfFree(bytes);
	}

	/**
	 * Reserve more memory for an unfinished payload whose sender cannot be paced, such as
	 * the body of an HTTP request. A payload that does not fit loses its memory in the
	 * same step, so that the last two payloads cannot both fail because of each other.
	 * @param held what the payload has reserved so far
	 * @param more the additional size
	 * @return false if there is not enough memory, in which case it holds nothing
	 */
	public boolean tryReserve(long held, long more) {
		while (true) {
			long before = this.partial.get();
			boolean fits = before + more + complete() <= reservable();
			long change = fits ? more : -held;
			if (this.partial.compareAndSet(before, before + change)) {
				wakeIfFree(change);
				return fits;
			}
		}
	}

	/**
	 * Return the most that {@link #tryReserve} can ever grant.
	 * @return the size in bytes
	 */
	public long reservable() {
		return 5 * this.eighth;
	}

	/**
	 * Release what {@link #tryReserve} has reserved.
	 * @param bytes the size
	 */
	public void release(long bytes) {
		addPartial(-bytes);
	}

	/**
	 * Record that more responses wait to be sent, or fewer if negative.
	 */
	void addUnsent(long bytes) {
		this.unsent.addAndGet(bytes);
		wakeIfFree(bytes);
	}

	private void addWhole(long bytes) {
		this.whole.addAndGet(bytes);
		wakeIfFree(bytes);
	}

	/**
	 * Record that a whole payload is in use.
	 * @param bytes its size
	 * @return records that it is no longer in use; further calls do nothing
	 */
	public Runnable use(long bytes) {
		addWhole(bytes);
		AtomicBoolean used = new AtomicBoolean(true);
		return () -> {
			if (used.compareAndSet(true, false)) {
				addWhole(-bytes);
			}
		};
	}

	private void wakeIfFree(long added) {
		if (added < 0 && !this.waiting.isEmpty() && (isFree() || hasFewInUse())) {
			wake();
		}
	}

	/**
	 * Return whether peers may send as they like.
	 */
	public boolean isFree() {
		return used() <= 3 * this.eighth;
	}

	private long used() {
		return this.partial.get() + complete();
	}

	// Unsent responses exist only once, so half of the memory fits beside what arrives
	private long complete() {
		return this.whole.get() + Math.max(0, this.unsent.get() - 4 * this.eighth);
	}

	private void wake() {
		for (Runnable next = this.waiting.poll(); next != null; next = this.waiting.poll()) {
			next.run();
		}
	}

	/**
	 * Return whether a peer may send more of its payloads now.
	 * @param unfinished one that has arrived in part, or null for none
	 */
	boolean isOpenFor(@Nullable Reassembly unfinished) {
		// Payloads in use will soon leave room. If there are few, waiting does not help
		return isFree() || hasTurn(unfinished) || hasFewInUse() && tryContinue(unfinished);
	}

	private boolean hasFewInUse() {
		return this.whole.get() < this.eighth;
	}

	private boolean hasTurn(@Nullable Reassembly unfinished) {
		Turn current = this.turn.get();
		return current != null && current.payload == unfinished;
	}

	/**
	 * Give an unfinished payload the right to continue, unless another one has it.
	 * @return whether it has the right
	 */
	boolean tryContinue(@Nullable Reassembly unfinished) {
		if (unfinished == null || hasTurn(unfinished)) {
			return unfinished != null;
		}
		Turn current = this.turn.get();
		long now = System.nanoTime();
		return (current == null || now - current.since > LONGEST_TURN)
				&& this.turn.compareAndSet(current, new Turn(unfinished, now));
	}

	/**
	 * Take the right to continue from a payload that is finished, if it has it.
	 */
	void end(Reassembly finished) {
		Turn current = this.turn.get();
		if (current != null && current.payload == finished && this.turn.compareAndSet(current, null)) {
			wake();
		}
	}

	/**
	 * Return whether there is room for a payload.
	 * @param unfinished an unfinished payload, whose last fragment is already counted, or
	 * null for one that has arrived in one frame
	 */
	boolean hasRoomFor(@Nullable Reassembly unfinished) {
		long used = used();
		return used <= 4 * this.eighth || used <= reservable() && tryContinue(unfinished);
	}

	/**
	 * Return whether there is room to queue a response, whatever its size: it exists
	 * already.
	 * @param backlog the unsent bytes of its connection, which may take three quarters of
	 * what the others leave
	 */
	boolean hasRoomForResponse(long backlog) {
		long left = 8 * this.eighth - this.partial.get() - this.whole.get() - this.unsent.get();
		return backlog <= 3 * left;
	}

	/**
	 * Run a task once when there may be room again, on any thread. It must not block.
	 */
	void whenFree(Runnable task) {
		this.waiting.add(task);
		if (isFree()) {
			wake();
		}
	}

	/**
	 * Forget a task that was passed to {@link #whenFree}.
	 */
	void forget(Runnable task) {
		this.waiting.remove(task);
	}

	private record Turn(Reassembly payload, long since) {

	}

}
