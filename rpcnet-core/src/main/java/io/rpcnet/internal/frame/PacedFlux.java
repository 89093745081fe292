package io.rpcnet.internal.frame;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxOperator;
import reactor.core.publisher.Operators;

import io.rpcnet.internal.call.PassingSubscriber;

/**
 * A stream that is produced no faster than its connection can send it, whatever the
 * receiver requests. Otherwise a receiver that requests everything would make a producer
 * of a million items fill the memory, and delay all other calls of the event loop.
 * <p>
 * Items are requested in windows: as many as make up {@value #WINDOW_BYTES} bytes, at
 * least one and at most {@value #LARGEST_WINDOW}. When half of a window has been sent,
 * the next is requested, in a later turn of the event loop and once the connection has
 * written what it had. The size of items is unknown at first, so the first one is
 * requested alone: with many streams of large items, more would fill the memory.
 */
public final class PacedFlux extends FluxOperator<Payload, Payload> {

	private static final int WINDOW_BYTES = 128 * 1024;

	private static final int LARGEST_WINDOW = 256;

	/** The most items that are requested before the connection has written any. */
	private static final int FIRST_ITEMS = 8;

	private final FrameSender sender;

	public PacedFlux(Flux<? extends Payload> source, FrameSender sender) {
		super(source);
		this.sender = sender;
	}

	@Override
	public void subscribe(CoreSubscriber<? super Payload> actual) {
		this.source.subscribe(new Paced(actual, this.sender));
	}

	private static final class Paced extends PassingSubscriber<Payload, Payload> implements Subscription, PacedStream {

		private final FrameSender sender;

		/** Requested by the receiver, but not yet from the producer. */
		private final AtomicLong demand = new AtomicLong();

		/** Requested from the producer, but not yet produced. */
		private final AtomicInteger outstanding = new AtomicInteger();

		private final AtomicBoolean waiting = new AtomicBoolean();

		private volatile int window = 1;

		private volatile int itemSize;

		private @Nullable Subscription upstream;

		private boolean begun;

		private boolean measured;

		private Paced(CoreSubscriber<? super Payload> actual, FrameSender sender) {
			super(actual);
			this.sender = sender;
		}

		@Override
		public void onSubscribe(Subscription subscription) {
			this.upstream = subscription;
			actual().onSubscribe(this);
		}

		@Override
		public void request(long n) {
			this.demand.accumulateAndGet(n, Operators::addCap);
			if (this.begun) {
				askWhenClear();
			}
			else {
				this.begun = true;
				ask(1);
			}
		}

		private void askWhenClear() {
			if (this.waiting.compareAndSet(false, true)) {
				this.sender.whenClear(this.itemSize, this);
			}
		}

		@Override
		public long requestItems() {
			return (long) ask(LARGEST_WINDOW) * (this.itemSize + FrameSender.FRAME_OVERHEAD);
		}

		private int ask(int most) {
			this.waiting.set(false);
			int room = Math.min(this.window, most) - this.outstanding.get();
			int asked = (room > 0) ? take(room) : 0;
			if (asked > 0 && this.upstream != null) {
				this.outstanding.addAndGet(asked);
				this.upstream.request(asked);
			}
			return asked;
		}

		private int take(int most) {
			long before = this.demand
				.getAndUpdate((wanted) -> (wanted == Long.MAX_VALUE) ? wanted : wanted - Math.min(wanted, most));
			return (int) Math.min(before, most);
		}

		@Override
		public void onNext(Payload payload) {
			int size = payload.data().readableBytes();
			this.itemSize = size;
			this.window = Math.max(1, Math.min(LARGEST_WINDOW, WINDOW_BYTES / Math.max(1, size)));
			int left = this.outstanding.decrementAndGet();
			boolean first = !this.measured;
			this.measured = true;
			actual().onNext(payload);
			if (left > this.window / 2 || this.demand.get() == 0) {
				return;
			}
			if (first && this.window >= FIRST_ITEMS && this.waiting.compareAndSet(false, true)) {
				ask(FIRST_ITEMS - 1);
			}
			else {
				askWhenClear();
			}
		}

		@Override
		public void cancel() {
			if (this.upstream != null) {
				this.upstream.cancel();
			}
		}

	}

}
