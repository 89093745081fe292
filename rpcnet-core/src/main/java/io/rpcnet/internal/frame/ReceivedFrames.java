package io.rpcnet.internal.frame;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Operators;

/**
 * The received frames of a connection, for rsocket-java. It requests one frame, SETUP,
 * and all others once it has accepted that. Until then they wait, and the channel is not
 * read. Everything but {@link #request} and {@link #cancel} runs on the event loop.
 */
final class ReceivedFrames extends Flux<ByteBuf> implements Subscription {

	private final FrameConnection connection;

	private final Consumer<ByteBuf> handler;

	private final Queue<ByteBuf> waiting = new ArrayDeque<>();

	private @Nullable CoreSubscriber<? super ByteBuf> subscriber;

	private boolean over;

	private @Nullable Throwable failure;

	private long demand;

	private int currentStream;

	/**
	 * Create the publisher.
	 * @param handler handles each requested frame, and passes most to {@link #pass}
	 */
	ReceivedFrames(FrameConnection connection, Consumer<ByteBuf> handler) {
		this.connection = connection;
		this.handler = handler;
	}

	@Override
	public void subscribe(CoreSubscriber<? super ByteBuf> actual) {
		if (this.subscriber != null) {
			Operators.error(actual, new IllegalStateException("The frames of a connection allow only one subscriber"));
			return;
		}
		this.subscriber = actual;
		actual.onSubscribe(this);
		if (this.over) {
			tellEnd(actual);
		}
	}

	@Override
	public void request(long n) {
		if (this.connection.sender().isOnLoop()) {
			addDemand(n);
		}
		else {
			this.connection.execute(() -> addDemand(n));
		}
	}

	private void addDemand(long n) {
		this.demand = Operators.addCap(this.demand, n);
		while (this.demand > 0 && !this.waiting.isEmpty()) {
			emit(this.waiting.remove());
		}
		this.connection.listen();
	}

	@Override
	public void cancel() {
		this.connection.dispose();
	}

	/**
	 * Return whether the subscriber has requested all frames, so that none will ever
	 * wait.
	 */
	boolean areAllWanted() {
		return this.demand == Long.MAX_VALUE;
	}

	/**
	 * Return whether frames wait to be requested.
	 */
	boolean isWaiting() {
		return !this.waiting.isEmpty();
	}

	void deliver(ByteBuf received) {
		if (this.demand > 0) {
			emit(received);
		}
		else {
			this.waiting.add(received);
			this.connection.listen();
		}
	}

	private void emit(ByteBuf received) {
		if (this.demand != Long.MAX_VALUE) {
			this.demand--;
		}
		this.handler.accept(received);
	}

	/**
	 * Pass a frame to rsocket-java, which then owns it.
	 */
	void pass(ByteBuf received) {
		CoreSubscriber<? super ByteBuf> target = this.subscriber;
		if (target == null) {
			return;
		}
		int outer = this.currentStream;
		this.currentStream = received.getInt(received.readerIndex());
		try {
			target.onNext(received);
		}
		finally {
			this.currentStream = outer;
		}
	}

	/**
	 * Return the stream of the frame that rsocket-java is handling, or 0 for none.
	 */
	int currentStream() {
		return this.currentStream;
	}

	/**
	 * End the frames. Further calls do nothing.
	 * @param cause why they end, or null if rsocket-java has rejected the connection, and
	 * expects no error
	 */
	void end(@Nullable Throwable cause) {
		if (this.over) {
			return;
		}
		this.over = true;
		this.failure = cause;
		this.waiting.clear();
		if (this.subscriber != null) {
			tellEnd(this.subscriber);
		}
	}

	private void tellEnd(CoreSubscriber<? super ByteBuf> target) {
		if (this.failure != null) {
			target.onError(this.failure);
		}
		else {
			target.onComplete();
		}
	}

}
