package io.rpcnet.internal.frame;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;

import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxOperator;
import reactor.core.publisher.Operators;

import io.rpcnet.internal.call.PassingSubscriber;
import io.rpcnet.internal.wire.LentItem;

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
 * <p>
 * If the stream id is known, small items that are produced on the event loop are written
 * directly to the connection. The subscriber, which is rsocket-java, sends all other
 * items and the end of the stream.
 */
public final class PacedFlux extends FluxOperator<Payload, Payload> {

	private static final int WINDOW_BYTES = 128 * 1024;

	private static final int LARGEST_WINDOW = 256;

	/** The most items that are requested before the connection has written any. */
	private static final int FIRST_ITEMS = 8;

	private final FrameSender sender;

	private final int streamId;

	private final IntSupplier requesting;

	/**
	 * Create a stream that passes all items to its subscriber.
	 */
	public PacedFlux(Flux<? extends Payload> source, FrameSender sender) {
		this(source, sender, 0);
	}

	/**
	 * Create the responses to a stream or a channel.
	 * @param streamId the stream of the call, or 0 if it is unknown
	 */
	public PacedFlux(Flux<? extends Payload> source, FrameSender sender, int streamId) {
		this(source, sender, streamId, () -> 0);
	}

	private PacedFlux(Flux<? extends Payload> source, FrameSender sender, int streamId, IntSupplier requesting) {
		super(source);
		this.sender = sender;
		this.streamId = streamId;
		this.requesting = requesting;
	}

	/**
	 * Create the items that the caller of a channel sends. rsocket-java requests the
	 * first one to open the stream, and all others while it handles a REQUEST_N frame of
	 * that stream, which shows the stream id.
	 */
	public static PacedFlux ofCaller(Flux<? extends Payload> source, FrameConnection connection) {
		return new PacedFlux(source, connection.sender(), 0, connection.dispatcher()::currentStream);
	}

	@Override
	public void subscribe(CoreSubscriber<? super Payload> actual) {
		this.source.subscribe(new Paced(actual, this.sender, this.streamId, this.requesting));
	}

	private static final class Paced extends PassingSubscriber<Payload, Payload> implements Subscription, PacedStream {

		private final FrameSender sender;

		/** Returns the stream whose receiver is requesting more items, or 0. */
		private final IntSupplier requesting;

		/** Requested by the receiver, but not yet from the producer. */
		private final AtomicLong demand = new AtomicLong();

		/** Requested from the producer, but not yet produced. */
		private final AtomicInteger outstanding = new AtomicInteger();

		private final AtomicBoolean waiting = new AtomicBoolean();

		private volatile int window = 1;

		private volatile int itemSize;

		/** The stream that items are written to, or 0 if it is unknown. */
		private volatile int streamId;

		private volatile boolean ended;

		private @Nullable Subscription upstream;

		private boolean begun;

		private boolean measured;

		private Paced(CoreSubscriber<? super Payload> actual, FrameSender sender, int streamId,
				IntSupplier requesting) {
			super(actual);
			this.requesting = requesting;
			this.sender = sender;
			this.streamId = streamId;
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
				if (this.streamId == 0) {
					this.streamId = this.requesting.getAsInt();
				}
				askWhenClear();
			}
			else {
				this.begun = true;
				ask(1);
			}
		}

		private void askWhenClear() {
			if (!this.waiting.get() && this.waiting.compareAndSet(false, true)) {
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
			boolean first = !this.measured;
			// Read first, as writing a volatile field costs more
			if (first || size != this.itemSize) {
				this.measured = true;
				this.itemSize = size;
				this.window = Math.max(1, Math.min(LARGEST_WINDOW, WINDOW_BYTES / Math.max(1, size)));
			}
			int left = this.outstanding.decrementAndGet();
			send(payload);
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

		private void send(Payload item) {
			int id = this.streamId;
			// rsocket-java ends the stream if an item was already released
			if (id != 0 && !this.ended && !item.hasMetadata() && item.refCnt() > 0 && item.data().refCnt() > 0
					&& this.sender.tryWriteItem(id, item.data())) {
				item.release();
			}
			else {
				actual().onNext((item instanceof LentItem lent) ? lent.copy() : item);
			}
		}

		@Override
		public void onError(Throwable failure) {
			this.ended = true;
			super.onError(failure);
		}

		@Override
		public void onComplete() {
			this.ended = true;
			super.onComplete();
		}

		@Override
		public void cancel() {
			// rsocket-java also cancels when it ends the stream with an error
			this.ended = true;
			if (this.upstream != null) {
				this.upstream.cancel();
			}
		}

	}

}
