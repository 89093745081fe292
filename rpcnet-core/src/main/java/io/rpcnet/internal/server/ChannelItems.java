package io.rpcnet.internal.server;

import java.util.concurrent.atomic.AtomicLong;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Operators;

import io.rpcnet.internal.frame.FrameLimits;
import io.rpcnet.internal.server.limit.Permits;
import io.rpcnet.internal.wire.UncountedPayload;

/**
 * Bounds the memory of the large payloads that the caller of one channel sends. Each
 * counts like a large request, until its receiver has requested the next.
 * <p>
 * This object stands in for a large first payload. Operators refer to that until the
 * channel ends, which must not keep its bytes in memory.
 */
final class ChannelItems implements UncountedPayload {

	private final AtomicLong demand = new AtomicLong();

	private boolean begun;

	private volatile @Nullable Payload first;

	/** Return a payload that has arrived, or what stands in for it. */
	Payload arrived(Payload payload) {
		boolean replaced = !this.begun && isLarge(payload);
		this.begun = true;
		if (replaced) {
			this.first = payload;
		}
		return replaced ? this : payload;
	}

	/** Return the payloads for their receiver, which may be another node. */
	Flux<Payload> count(Flux<Payload> arrived, Permits permits) {
		return arrived.map((payload) -> pass(payload, permits)).doOnRequest((count) -> {
			this.demand.accumulateAndGet(count, Operators::addCap);
			permits.releaseLargeRequest();
		});
	}

	private Payload pass(Payload arrived, Permits permits) {
		Payload replaced = this.first;
		this.first = null;
		Payload payload = (replaced != null) ? replaced : arrived;
		if (this.demand.decrementAndGet() == 0 && isLarge(payload)) {
			permits.takeLargeRequest(payload.data().readableBytes(), true);
			// A request writes and releases in the opposite order
			if (this.demand.get() > 0) {
				permits.releaseLargeRequest();
			}
		}
		return payload;
	}

	private static boolean isLarge(Payload payload) {
		return payload.data().readableBytes() > FrameLimits.FRAGMENT_SIZE;
	}

	@Override
	public ByteBuf data() {
		Payload replaced = this.first;
		return (replaced != null) ? replaced.data() : Unpooled.EMPTY_BUFFER;
	}

	@Override
	public @Nullable ByteBuf metadataOrNull() {
		Payload replaced = this.first;
		return (replaced != null && replaced.hasMetadata()) ? replaced.metadata() : null;
	}

}
