package io.rpcnet.internal.memory;

import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.codec.DecodedSize;
import io.rpcnet.internal.wire.LimitException;
import io.rpcnet.internal.wire.NotExecutedException;

/**
 * The heap that the payloads of all calls of this process take together. Thread-safe.
 * <p>
 * <b>Responses always have room that requests cannot take.</b> Their calls have been
 * executed, and requests may be waiting for them. So requests give way: they are paused
 * or rejected while responses need the memory. Each {@link Account} states its limit.
 * Those for the bytes of large payloads are multiples of a <em>share</em>, a sixteenth of
 * the heap that the application leaves.
 */
public final class MemoryBudget {

	/** Payloads up to this size are not counted. */
	public static final int UNCOUNTED = 4 * 1024;

	/** What an application without calls needs, or half of a smaller heap. */
	private static final long RESERVED = 40L * 1024 * 1024;

	/** A payload that has not arrived by then leaves its right to another. */
	private static final long LONGEST_TURN = TimeUnit.SECONDS.toNanos(5);

	/** The values of a small request take at most this part of the heap. */
	private static final int SMALL_PART = 256;

	/** The budget of this process. */
	public static final MemoryBudget OF_PROCESS = new MemoryBudget(Runtime.getRuntime().maxMemory());

	private final long heap;

	private final long share;

	private final AtomicLongArray used = new AtomicLongArray(Account.values().length);

	private final Arrivals requests = new Arrivals(Account.ARRIVING_REQUESTS);

	private final Arrivals responses = new Arrivals(Account.ARRIVING_RESPONSES);

	public MemoryBudget(long heap) {
		this.heap = heap;
		// Eight shares fit, although a payload exists twice while it is passed on
		this.share = (heap - Math.min(RESERVED, heap / 2)) / 16;
	}

	/** Return the unit of the limits for large payloads, in bytes. */
	public long share() {
		return this.share;
	}

	public long used(Account account) {
		return this.used.get(account.ordinal());
	}

	/** Return the bytes of all reservations. */
	public long used() {
		return Arrays.stream(Account.values()).mapToLong(this::used).sum();
	}

	/** Count memory that is taken already, whatever the limit of its account. */
	public Reservation reserve(Account account, long bytes) {
		Reservation reservation = new Reservation(account, 0, 0);
		reservation.add(bytes);
		return reservation;
	}

	private @Nullable Reservation tryReserve(Account account, long bytes, long retained, long limit) {
		long before = this.used.getAndUpdate(account.ordinal(), (now) -> (now + bytes <= limit) ? now + bytes : now);
		return (before + bytes <= limit) ? new Reservation(account, bytes, retained) : null;
	}

	/** Return the payloads in fragments that servers receive. */
	public Arrivals requests() {
		return this.requests;
	}

	/** Return the payloads in fragments that clients receive. */
	public Arrivals responses() {
		return this.responses;
	}

	/** Return the most that one payload can ever take while it arrives. */
	public long largestPayload() {
		return 5 * this.share;
	}

	private long largeRequests() {
		return used(Account.ARRIVING_REQUESTS) + used(Account.LARGE_REQUESTS);
	}

	// Unsent responses exist only once, so four shares of them fit beside what arrives
	private long besideArrivals() {
		return used(Account.LARGE_REQUESTS) + Math.max(0, used(Account.UNSENT_RESPONSES) - 4 * this.share);
	}

	/**
	 * Return whether there is room to queue a response, whatever its size: it exists
	 * already.
	 * @param backlog the unsent bytes of its connection
	 */
	public boolean hasRoomForResponse(long backlog) {
		return backlog <= 3 * (8 * this.share - used(Account.UNSENT_RESPONSES));
	}

	/**
	 * Return whether to execute a call whose response may be large. That stops well
	 * before {@link #hasRoomForResponse} does, because running handlers still respond.
	 * @param backlog the unsent bytes of its connection
	 */
	public boolean expectsRoomForResponse(long backlog) {
		return Math.max(backlog, this.share) <= 8 * this.share - used(Account.UNSENT_RESPONSES) - largeRequests();
	}

	/**
	 * Reserve room for the large response of a call whose execution begins.
	 * @param backlog the unsent bytes of its connection
	 * @return null if it might be dropped, should all expected responses come at once
	 */
	public synchronized @Nullable Reservation tryReserveResponse(int bytes, long backlog) {
		long expected = used(Account.EXPECTED_RESPONSES);
		boolean fits = backlog + expected <= 2 * (8 * this.share - used(Account.UNSENT_RESPONSES) - expected);
		return (fits && expectsRoomForResponse(backlog)) ? reserve(Account.EXPECTED_RESPONSES, bytes) : null;
	}

	/**
	 * Reserve the memory of a request that is sent in one frame.
	 * @return null if other requests leave too little
	 */
	public @Nullable Reservation tryReserveSmallRequest(int bytes) {
		return tryReserve(Account.SMALL_REQUESTS, bytes, bytes, this.heap / 4);
	}

	/** Return whether decoding a payload needs a reservation. */
	public static boolean countsValues(ValueCodec codec, ByteBuf data) {
		return data.readableBytes() > UNCOUNTED && DecodedSize.supports(codec);
	}

	/**
	 * Reserve the memory to decode a payload that {@link #countsValues}. While little is
	 * in use, that is its worst case, which saves the time for an estimate.
	 * @return null if other requests leave too little
	 * @throws RpcException if the payload can never fit
	 */
	public @Nullable Reservation tryReserveValues(ValueCodec codec, ByteBuf data) {
		long sixteenth = this.heap / 16;
		DecodedSize worst = DecodedSize.worst(codec, data, sixteenth - used(Account.VALUES));
		Reservation unmeasured = tryReserve(Account.VALUES, worst.needed(), worst.retained(), sixteenth);
		if (unmeasured != null) {
			return unmeasured;
		}
		long limit = 6 * sixteenth;
		DecodedSize size = DecodedSize.of(codec, data, limit);
		long needed = size.needed();
		if (needed > limit) {
			throw tooLarge();
		}
		return tryReserve(Account.VALUES, needed, size.retained(),
				(needed <= this.heap / SMALL_PART) ? limit + sixteenth : limit);
	}

	private RpcException tooLarge() {
		return new RpcException(RpcStatus.RESOURCE_EXHAUSTED,
				("The payload is within 'rpcnet.server.max-payload-size', but its decoded form is too large for "
						+ "the receiver's heap of %d MB: send less at a time, or raise -Xmx on the receiver.")
					.formatted(this.heap >> 20),
				RpcStatus.RESOURCE_EXHAUSTED.type(), false, null, new LimitException(LimitException.REQUEST_SIZE));
	}

	/** Return the failure of a request for which other calls leave too little. */
	public static RpcException exhausted() {
		return new RpcException(RpcStatus.RESOURCE_EXHAUSTED,
				"The node has no memory left for the request: try again later, or on another node.",
				NotExecutedException.NO_MEMORY, true, null, null);
	}

	/** What memory is taken for. */
	public enum Account {

		/** Requests of which a part has arrived. See {@link Arrivals}. */
		ARRIVING_REQUESTS,

		/**
		 * Requests that have arrived in fragments. They share the limit of those above.
		 */
		LARGE_REQUESTS,

		/** Responses of which a part has arrived. See {@link Arrivals}. */
		ARRIVING_RESPONSES,

		/**
		 * Responses that wait for their callers to read: eight shares. A caller that
		 * stops reading keeps them for long, so it gets three quarters of what the others
		 * leave.
		 */
		UNSENT_RESPONSES,

		/** Responses of running handlers: two thirds of what the unsent ones leave. */
		EXPECTED_RESPONSES,

		/**
		 * Requests in one frame that are not decoded, or not yet: a quarter of the heap.
		 * Together with the values, those in a queue would keep each other from being
		 * decoded.
		 */
		SMALL_REQUESTS,

		/**
		 * Decoded requests: three eighths of the heap, so that one that needs a quarter
		 * fits even if its estimate is too high. Small ones may take another sixteenth.
		 */
		VALUES

	}

	/** Memory in one account that belongs to one owner. */
	public final class Reservation {

		private final Account account;

		private final long retained;

		private volatile long bytes;

		private Reservation(Account account, long bytes, long retained) {
			this.account = account;
			this.bytes = bytes;
			this.retained = retained;
		}

		public long bytes() {
			return this.bytes;
		}

		/** Take more memory whatever the limit, or return some if negative. */
		public synchronized void add(long change) {
			if (change == 0) {
				return;
			}
			this.bytes += change;
			MemoryBudget.this.used.addAndGet(this.account.ordinal(), change);
			if (change < 0) {
				MemoryBudget.this.requests.wakeIfOpen();
				MemoryBudget.this.responses.wakeIfOpen();
			}
		}

		/**
		 * Grow an arriving request whose sender cannot be paused, such as an HTTP client.
		 * If it does not fit, it loses its memory in the same step, so that the last two
		 * cannot both fail because of each other.
		 */
		public boolean tryGrowTo(long size) {
			Arrivals all = MemoryBudget.this.requests;
			synchronized (all) {
				boolean fits = all.used() + size - this.bytes <= largestPayload();
				add((fits ? size : 0) - this.bytes);
				return fits;
			}
		}

		/** Return the part that only decoding has needed. */
		public synchronized void decoded() {
			add(Math.min(0, this.retained - this.bytes));
		}

		/** Return all memory. Further calls do nothing. */
		public synchronized void release() {
			add(-this.bytes);
		}

	}

	/**
	 * The payloads of one direction that arrive in fragments.
	 * <p>
	 * Above three shares, their senders wait. They send fragments of several payloads by
	 * turns, and unfinished payloads could wait for each other for ever. So one of them
	 * has the right to continue. Above four shares all others are rejected, and above
	 * five that one, too.
	 * <p>
	 * For requests, all large payloads count. For responses, the others count with at
	 * most two shares, so responses wait only for each other.
	 */
	public final class Arrivals {

		private final Account account;

		private final AtomicReference<@Nullable Turn> turn = new AtomicReference<>();

		private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();

		private Arrivals(Account account) {
			this.account = account;
		}

		/** Return an empty reservation for the unfinished payloads of one sender. */
		public Reservation reserve() {
			return MemoryBudget.this.reserve(this.account, 0);
		}

		private long used() {
			long share = MemoryBudget.this.share;
			long others = MemoryBudget.this.used(Account.ARRIVING_REQUESTS) + besideArrivals();
			return MemoryBudget.this.used(Account.ARRIVING_RESPONSES) + ((this.account == Account.ARRIVING_REQUESTS)
					? others : Math.max(0, Math.min(2 * share, others - 3 * share)));
		}

		/** Return whether peers may send as they like. */
		public boolean isFree() {
			return used() <= 3 * MemoryBudget.this.share;
		}

		/**
		 * Return whether a peer may send more of its payloads now.
		 * @param unfinished one that has arrived in part, or null for none
		 */
		public boolean isOpenFor(@Nullable Object unfinished) {
			return isFree() || hasTurn(unfinished) || (isWaitingFutile() && tryContinue(unfinished));
		}

		// Whole requests will soon leave room, unless they wait for a response
		private boolean isWaitingFutile() {
			return this.account == Account.ARRIVING_RESPONSES
					|| MemoryBudget.this.used(Account.LARGE_REQUESTS) < MemoryBudget.this.share;
		}

		private boolean hasTurn(@Nullable Object unfinished) {
			Turn current = this.turn.get();
			return current != null && current.payload == unfinished;
		}

		/**
		 * Give an unfinished payload the right to continue, unless another one has it.
		 * @return whether it has the right
		 */
		public boolean tryContinue(@Nullable Object unfinished) {
			if (unfinished == null || hasTurn(unfinished)) {
				return unfinished != null;
			}
			Turn current = this.turn.get();
			long now = System.nanoTime();
			return (current == null || now - current.since > LONGEST_TURN)
					&& this.turn.compareAndSet(current, new Turn(unfinished, now));
		}

		/** Take the right to continue from a payload that is finished, if it has it. */
		public void end(Object finished) {
			Turn current = this.turn.get();
			if (current != null && current.payload == finished && this.turn.compareAndSet(current, null)) {
				wake();
			}
		}

		/**
		 * Return whether there is room for a payload.
		 * @param unfinished an unfinished payload, whose last fragment is already
		 * counted, or null for one that has arrived in one frame
		 */
		public boolean hasRoomFor(@Nullable Object unfinished) {
			long used = used();
			return used <= 4 * MemoryBudget.this.share || (used <= largestPayload() && tryContinue(unfinished));
		}

		/** Run a task once when there may be room again. It must not block. */
		public void whenFree(Runnable task) {
			this.waiting.add(task);
			if (isFree()) {
				wake();
			}
		}

		/** Forget a task that was passed to {@link #whenFree}. */
		public void forget(Runnable task) {
			this.waiting.remove(task);
		}

		private void wakeIfOpen() {
			if (!this.waiting.isEmpty() && (isFree() || isWaitingFutile())) {
				wake();
			}
		}

		private void wake() {
			for (Runnable next = this.waiting.poll(); next != null; next = this.waiting.poll()) {
				next.run();
			}
		}

	}

	private record Turn(Object payload, long since) {
	}

}
