package io.rpcnet.internal.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;

import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.call.UserCodeErrors;

/**
 * The responses to a call of a stream or channel. The call may be retried until the first
 * item arrives. The attempt that gets the first item is the only one from then on. Can be
 * subscribed to once.
 */
final class StreamResponses extends Flux<Payload> implements Subscription {

	private final ClientCall call;

	private final StreamSender first;

	private volatile boolean over;

	private @Nullable CoreSubscriber<? super Payload> actual;

	/** The attempts that may still get the first item. Guarded by this. */
	private final List<StreamSender> open = new ArrayList<>(1);

	/** The attempt that has got it. Written under the lock. */
	private volatile @Nullable StreamSender chosen;

	/** All that was requested so far. Each attempt requests it until one has an item. */
	private long demand;

	StreamResponses(ClientCall call) {
		this.call = call;
		this.first = new StreamSender();
	}

	@Override
	public void subscribe(CoreSubscriber<? super Payload> actual) {
		if (this.actual != null) {
			Operators.error(actual, new IllegalStateException("A call allows only one subscriber"));
			return;
		}
		this.actual = actual;
		actual.onSubscribe(this);
		this.first.begin(System.nanoTime());
	}

	private CoreSubscriber<? super Payload> actual() {
		return Objects.requireNonNull(this.actual, "There is no subscriber yet");
	}

	@Override
	public void request(long n) {
		if (!Operators.validate(n)) {
			return;
		}
		StreamSender only = this.chosen;
		if (only != null) {
			only.request(n);
			return;
		}
		List<StreamSender> asked;
		synchronized (this) {
			this.demand = Operators.addCap(this.demand, n);
			// An attempt without a subscription requests the
			// total demand in onSubscribe()
			asked = this.open.stream().filter((sender) -> sender.upstream != null).toList();
		}
		asked.forEach((sender) -> sender.request(n));
	}

	@Override
	public void cancel() {
		this.over = true;
		List<StreamSender> left;
		synchronized (this) {
			left = List.copyOf(this.open);
		}
		left.forEach(StreamSender::abandon);
		end();
	}

	private void end() {
		RetryCoordinator retries = this.call.retries();
		if (retries != null) {
			retries.close();
		}
		this.call.settle();
	}

	/**
	 * Let an attempt be the only one, if none is yet.
	 * @return whether this attempt is the only one
	 */
	private boolean choose(StreamSender sender) {
		synchronized (this) {
			if (this.chosen != null) {
				return this.chosen == sender;
			}
			this.chosen = sender;
			this.open.removeIf((other) -> other != sender);
		}
		RetryCoordinator retries = this.call.retries();
		if (retries != null) {
			retries.respondedBy(sender);
		}
		end();
		return true;
	}

	/** Sends one attempt, and receives its responses. */
	private final class StreamSender extends AttemptSender {

		private boolean abandoned;

		/** Written under the lock, together with reading the demand. */
		private volatile @Nullable Subscription upstream;

		private StreamSender() {
			super(StreamResponses.this.call);
		}

		@Override
		AttemptSender another() {
			return new StreamSender();
		}

		@Override
		boolean isOver() {
			return StreamResponses.this.over;
		}

		@Override
		void send(@Nullable NodeConnection given, long now) {
			synchronized (StreamResponses.this) {
				StreamResponses.this.open.add(this);
			}
			super.send(given, now);
			watch();
		}

		@Override
		void abandon() {
			Subscription known;
			synchronized (StreamResponses.this) {
				this.abandoned = true;
				StreamResponses.this.open.remove(this);
				known = this.upstream;
			}
			UserCodeErrors.cancel(known, this.call);
			attempt().release();
		}

		@Override
		void fail(Throwable failure) {
			if (choose(this)) {
				end();
				actual().onError(failure);
			}
		}

		@Override
		public boolean isWaiting() {
			return StreamResponses.this.chosen == null && super.isWaiting();
		}

		@Override
		public Context currentContext() {
			return actual().currentContext();
		}

		private void request(long n) {
			Subscription known = this.upstream;
			if (known != null) {
				request(known, n);
			}
		}

		@Override
		public void onSubscribe(Subscription subscription) {
			long asked;
			boolean late;
			synchronized (StreamResponses.this) {
				this.upstream = subscription;
				asked = StreamResponses.this.demand;
				late = this.abandoned || isOver();
			}
			if (late) {
				subscription.cancel();
			}
			else if (asked > 0) {
				request(subscription, asked);
			}
		}

		@Override
		public void onNext(Payload payload) {
			if (StreamResponses.this.chosen == this || choose(this)) {
				actual().onNext(payload);
			}
			else {
				payload.release();
			}
		}

		@Override
		public void onError(Throwable failure) {
			attempt().release();
			if (StreamResponses.this.chosen != null) {
				fail(failure);
				return;
			}
			synchronized (StreamResponses.this) {
				StreamResponses.this.open.remove(this);
			}
			retryOrFail(failure);
		}

		@Override
		public void onComplete() {
			attempt().release();
			if (choose(this)) {
				end();
				actual().onComplete();
			}
		}

	}

}
