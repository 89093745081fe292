package io.rpcnet.internal.frame;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.netty.buffer.ByteBuf;
import io.rsocket.frame.KeepAliveFrameCodec;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Recognizes RpcNet clients of the first version, which want drain notices but do not ask
 * for them. They send KEEPALIVE right after SETUP to have the connection confirmed; other
 * clients wait for the interval that they announce. Used on the event loop only.
 */
final class EarlyKeepalive {

	private static final int LENGTH = FrameShape.HEADER + Long.BYTES;

	private final LongSupplier clock;

	private final Sinks.Empty<Void> seen = Sinks.empty();

	private long begin;

	private long maxWait;

	EarlyKeepalive(LongSupplier clock) {
		this.clock = clock;
	}

	/**
	 * Record that SETUP was received.
	 * @param interval the announced KEEPALIVE interval, in milliseconds
	 */
	void setUp(int interval) {
		this.begin = this.clock.getAsLong();
		// Only half of it, as a delayed frame may arrive close to the one before
		this.maxWait = TimeUnit.MILLISECONDS.toNanos(interval) / 2;
	}

	/**
	 * Record that KEEPALIVE was received.
	 */
	void received(ByteBuf frame) {
		boolean bare = frame.readableBytes() == LENGTH && KeepAliveFrameCodec.respondFlag(frame);
		if (bare && this.clock.getAsLong() - this.begin < this.maxWait) {
			this.seen.tryEmitEmpty();
		}
	}

	/**
	 * Return a signal that completes when KEEPALIVE follows right after SETUP, at once if
	 * it has, and otherwise never.
	 */
	Mono<Void> seen() {
		return this.seen.asMono();
	}

}
