package io.rpcnet.internal.server.limit;

import java.util.concurrent.atomic.AtomicLong;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.codec.DecodedSize;
import io.rpcnet.internal.frame.FrameLimits;
import io.rpcnet.internal.wire.LimitException;
import io.rpcnet.internal.wire.NotExecutedException;

/**
 * The heap that the decoded requests of this process take together. Thread-safe.
 * <p>
 * Requests may take three eighths of the heap, so that one that needs a quarter fits even
 * if its estimate is too high. Small requests may take another sixteenth, so that large
 * ones cannot keep them out. While little is in use, a request reserves its worst case,
 * which saves the time for an estimate.
 * <p>
 * Requests that are not decoded, or not yet, count by their size, and may take another
 * quarter. In the same budget, those in a queue would keep each other from being decoded.
 */
public final class DecodedMemory {

	/** The memory of this process. */
	public static final DecodedMemory OF_PROCESS = new DecodedMemory(Runtime.getRuntime().maxMemory());

	/** Payloads up to this size are not counted. */
	private static final int UNCOUNTED = 4 * 1024;

	/** A small request takes at most this part of the heap. */
	private static final int SMALL_PART = 256;

	private static final long MEGABYTE = 1024 * 1024;

	private final long heap;

	private final AtomicLong used = new AtomicLong();

	private final AtomicLong undecoded = new AtomicLong();

	DecodedMemory(long heap) {
		this.heap = heap;
	}

	/** Return whether a payload needs a reservation. */
	public static boolean counts(ValueCodec codec, ByteBuf data) {
		return data.readableBytes() > UNCOUNTED && DecodedSize.supports(codec);
	}

	/** Return whether a payload counts before it is decoded, and has no other budget. */
	public static boolean countsUndecoded(ByteBuf data) {
		return data.readableBytes() > UNCOUNTED && data.readableBytes() <= FrameLimits.FRAGMENT_SIZE;
	}

	/** Return the failure of a request for which other requests leave too little. */
	public static RpcException exhausted() {
		return new RpcException(RpcStatus.RESOURCE_EXHAUSTED,
				"The node has no memory left for the request: try again later, or on another node.",
				NotExecutedException.NO_MEMORY, true, null, null);
	}

	/**
	 * Reserve the memory of a payload that {@link #countsUndecoded}.
	 * @return the reservation, or null if other requests leave too little
	 */
	public @Nullable Reservation tryReserveUndecoded(ByteBuf data) {
		return tryReserve(this.undecoded, data.readableBytes(), data.readableBytes(), this.heap / 4);
	}

	/**
	 * Reserve the memory to decode a payload that {@link #counts}.
	 * @return the reservation, or null if other requests leave too little
	 * @throws RpcException if the payload can never fit
	 */
	public @Nullable Reservation tryReserve(ValueCodec codec, ByteBuf data) {
		long sixteenth = this.heap / 16;
		DecodedSize worst = DecodedSize.worst(codec, data, sixteenth - this.used.get());
		Reservation unmeasured = tryReserve(worst.needed(), worst.retained(), sixteenth);
		if (unmeasured != null) {
			return unmeasured;
		}
		long limit = 6 * sixteenth;
		DecodedSize size = DecodedSize.of(codec, data, limit);
		long needed = size.needed();
		if (needed > limit) {
			throw tooLarge();
		}
		return tryReserve(needed, size.retained(), (needed <= this.heap / SMALL_PART) ? limit + sixteenth : limit);
	}

	@Nullable Reservation tryReserve(long bytes, long retained, long limit) {
		return tryReserve(this.used, bytes, retained, limit);
	}

	private static @Nullable Reservation tryReserve(AtomicLong budget, long bytes, long retained, long limit) {
		long before = budget.getAndUpdate((now) -> (now + bytes <= limit) ? now + bytes : now);
		return (before + bytes <= limit) ? new Reservation(budget, bytes, retained) : null;
	}

	private RpcException tooLarge() {
		return new RpcException(RpcStatus.RESOURCE_EXHAUSTED,
				("The payload is within 'rpcnet.server.max-payload-size', but its decoded form is too large for "
						+ "the receiver's heap of %d MB: send less at a time, or raise -Xmx on the receiver.")
					.formatted(this.heap / MEGABYTE),
				RpcStatus.RESOURCE_EXHAUSTED.type(), false, null, new LimitException(LimitException.REQUEST_SIZE));
	}

	/** Return the bytes of all reservations. */
	public long used() {
		return this.used.get() + this.undecoded.get();
	}

	/** The memory of one payload. */
	public static final class Reservation {

		private final AtomicLong budget;

		private final long retained;

		private long bytes;

		private Reservation(AtomicLong budget, long bytes, long retained) {
			this.budget = budget;
			this.bytes = bytes;
			this.retained = retained;
		}

		/** Return the part that only decoding has needed. */
		public void decoded() {
			shrinkTo(this.retained);
		}

		/** Return all memory. Further calls do nothing. */
		public void release() {
			shrinkTo(0);
		}

		private synchronized void shrinkTo(long rest) {
			if (rest < this.bytes) {
				this.budget.addAndGet(rest - this.bytes);
				this.bytes = rest;
			}
		}

	}

}
