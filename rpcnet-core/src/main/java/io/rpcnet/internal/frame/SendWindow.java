package io.rpcnet.internal.frame;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.util.concurrent.EventExecutor;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.frame.KeepAliveFrameCodec;

import io.rpcnet.internal.wire.FrameAllocator;

/**
 * Limits how many bytes of large payloads, or of the items of streams, are in flight.
 * Bytes in the socket buffers of both sides delay every small frame after them, and these
 * buffers can hold ten megabytes.
 * <p>
 * To learn when the peer has read them, a KEEPALIVE that requires a response is sent
 * after them, one at a time. The window grows while the response takes little longer than
 * the shortest time seen, and shrinks otherwise: more bytes would then only wait in
 * queues. Used on the event loop only.
 *
 * @see "RSocket protocol 1.0, KEEPALIVE Frame"
 * @see "Brakmo, O'Malley, Peterson: TCP Vegas, 1994"
 */
final class SendWindow {

	/** The smallest window for fragments. */
	private static final int FRAGMENTS = 256 * 1024;

	/** The smallest window for items. Reading many small ones takes longer. */
	private static final int ITEMS = 32 * 1024;

	private static final int LARGEST = 32 * 1024 * 1024;

	private static final long TOLERATED_DELAY = TimeUnit.MICROSECONDS.toNanos(100);

	/** A peer that has not responded by then is assumed never to respond. */
	private static final long MAX_WAIT = TimeUnit.SECONDS.toNanos(5);

	/** The data of a probe; the last two bytes are its number. */
	private static final long FRAGMENTS_MARK = 0x7270636e_65740000L;

	private static final long ITEMS_MARK = 0x7270636e_69740000L;

	private static final int LENGTH = FrameHeaderCodec.size() + 2 * Long.BYTES;

	private final LongSupplier clock;

	private final int smallest;

	private final long firstMark;

	/** How much must be in flight to be worth a probe. */
	private final int worthProbe;

	private int size;

	private long underWay;

	private boolean full;

	private boolean probing;

	private boolean watched;

	private long probed;

	private long probedAt;

	private long mark;

	private long shortest = Long.MAX_VALUE;

	private SendWindow(LongSupplier clock, int smallest, long firstMark, int worthProbe) {
		this.clock = clock;
		this.smallest = smallest;
		this.size = 2 * smallest;
		this.firstMark = firstMark;
		this.mark = firstMark;
		this.worthProbe = worthProbe;
	}

	/**
	 * Create a window for the fragments of large payloads.
	 * @param clock the time in nanoseconds, like {@code System.nanoTime()}
	 */
	static SendWindow ofFragments(LongSupplier clock) {
		return new SendWindow(clock, FRAGMENTS, FRAGMENTS_MARK, 1);
	}

	/**
	 * Create a window for the items of streams. Short streams need no probe.
	 * @param clock the time in nanoseconds, like {@code System.nanoTime()}
	 */
	static SendWindow ofItems(LongSupplier clock) {
		return new SendWindow(clock, ITEMS, ITEMS_MARK, ITEMS / 2);
	}

	/**
	 * Return whether more may be sent. If the response to a probe is overdue, stop
	 * waiting for it and open the window.
	 */
	boolean tryOpen() {
		if (this.probing && this.clock.getAsLong() - this.probedAt >= MAX_WAIT) {
			this.probing = false;
			this.underWay = 0;
			this.size = LARGEST;
		}
		this.full |= this.underWay >= this.size;
		return this.underWay < this.size;
	}

	/**
	 * Run a task when a closed window no longer waits for a response. A peer that never
	 * responds may send nothing else that would wake the connection.
	 * @param loop the event loop of the connection
	 * @param task the task; it is not run again for each call of this method
	 */
	void whenOverdue(EventExecutor loop, Runnable task) {
		if (!this.watched) {
			this.watched = true;
			loop.schedule(() -> {
				this.watched = false;
				task.run();
			}, maxWait(), TimeUnit.NANOSECONDS);
		}
	}

	/**
	 * Return how long a closed window still waits for a response, in nanoseconds.
	 */
	long maxWait() {
		return this.probing ? Math.max(0, this.probedAt + MAX_WAIT - this.clock.getAsLong()) : MAX_WAIT;
	}

	/**
	 * Return whether the peer may still be receiving what was sent.
	 */
	boolean isUnderWay() {
		return this.probing && this.clock.getAsLong() - this.probedAt < MAX_WAIT;
	}

	/**
	 * Record that something is sent.
	 * @param length its length in bytes
	 */
	void sent(long length) {
		this.underWay += length;
	}

	/**
	 * Return whether a probe should be sent: enough is in flight, and no probe is.
	 */
	boolean wantsProbe() {
		return !this.probing && this.underWay >= this.worthProbe;
	}

	/**
	 * Create a probe, which must be sent at once.
	 */
	ByteBuf probe() {
		this.probing = true;
		this.probed = this.underWay;
		this.probedAt = this.clock.getAsLong();
		this.mark = this.firstMark | (this.mark + 1) & 0xFFFF;
		this.full = false;
		return KeepAliveFrameCodec.encode(FrameAllocator.INSTANCE, true, 0, Unpooled.copyLong(this.mark));
	}

	/**
	 * Handle a received frame of any type.
	 * @return whether it is the response to the probe, so that the window may have opened
	 */
	boolean receive(ByteBuf frame) {
		if (!this.probing || !isResponse(frame)) {
			return false;
		}
		this.probing = false;
		this.underWay -= this.probed;
		adapt(this.clock.getAsLong() - this.probedAt);
		return true;
	}

	/**
	 * Return whether a received frame is the probe of a peer that sends fragments.
	 */
	static boolean isProbeOfFragments(ByteBuf frame) {
		return frame.readableBytes() == LENGTH
				&& (frame.getLong(frame.writerIndex() - Long.BYTES) & ~0xFFFF) == FRAGMENTS_MARK
				&& FrameHeaderCodec.nativeFrameType(frame) == FrameType.KEEPALIVE
				&& KeepAliveFrameCodec.respondFlag(frame);
	}

	private boolean isResponse(ByteBuf frame) {
		return frame.readableBytes() == LENGTH && frame.getLong(frame.writerIndex() - Long.BYTES) == this.mark
				&& FrameHeaderCodec.nativeFrameType(frame) == FrameType.KEEPALIVE
				&& !KeepAliveFrameCodec.respondFlag(frame);
	}

	private void adapt(long time) {
		// Increases a little each time, as the route may have become longer
		this.shortest = Math.min(time, (this.shortest == Long.MAX_VALUE) ? time : this.shortest + this.shortest / 64);
		if (time > this.shortest + this.shortest / 2 + TOLERATED_DELAY) {
			this.size = Math.max(this.smallest, this.size - this.size / 4);
		}
		else if (this.full) {
			this.size = Math.min(LARGEST, this.size + this.size / 2);
		}
	}

}
