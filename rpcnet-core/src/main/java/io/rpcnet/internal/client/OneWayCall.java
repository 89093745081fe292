package io.rpcnet.internal.client;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.OneWayAnswer;
import io.rpcnet.internal.call.PassingOperator;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.client.result.PendingSubscriber;
import io.rpcnet.internal.connection.ClientConnection;

/**
 * A one-way call: a request that the node answers when the handler starts.
 * <p>
 * The call of a typed client first enters the {@link OneWayWindow} of its method. Its
 * caller continues as soon as the request is handed to a connection. {@link RetryHistory}
 * then retries the call until a node accepts it, and a failure is logged. A director has
 * no window, and passes the answer on to its own caller.
 * <p>
 * A call that has been sent is never cancelled, and its node enforces its deadline.
 * Otherwise, a node that treats it as an ordinary request would stop the handler.
 */
final class OneWayCall extends ClientCallMono {

	private final AtomicReference<State> state = new AtomicReference<>(State.UNSENT);

	/** Null on a director. */
	private final @Nullable OneWayWindow window;

	/** Whether the call is in the window or waits for it. */
	private final AtomicBoolean entered = new AtomicBoolean();

	private final Caller caller;

	private int size;

	/** Whether the call has ended while it waited for the window. */
	private volatile boolean crowdedOut;

	private OneWayCall(ClientCall call, CoreSubscriber<? super Object> actual) {
		super(call, null);
		this.window = call.clientMethod().window();
		this.caller = new Caller(actual);
	}

	/** Return the result of a call, which is sent when that is requested. */
	static Mono<Object> create(ClientCall call) {
		return new Mono<>() {

			@Override
			public void subscribe(CoreSubscriber<? super Object> actual) {
				OneWayCall sent = new OneWayCall(call, actual);
				sent.subscribe((sent.window != null) ? new PendingSubscriber<>(sent.caller, sent.window.pending())
						: sent.caller);
			}

		};
	}

	/** Return the bytes of the encoded arguments. */
	int size() {
		return this.size;
	}

	String route() {
		return this.call.route();
	}

	Map<String, String> tags() {
		return this.call.tags();
	}

	/** Return whether the method has returned normally, so that the call must arrive. */
	boolean hasReturned() {
		return this.window != null && this.state.get() == State.SENT;
	}

	@Override
	protected void beginAttempts(long now) {
		if (this.window == null) {
			super.beginAttempts(now);
			return;
		}
		this.size = Objects.requireNonNull(this.call.encodedArguments()).size();
		boolean admitted = this.window.enter(this);
		this.entered.set(true);
		// ended() writes and reads in the opposite order
		if (isOver()) {
			leave();
		}
		else if (admitted) {
			super.beginAttempts(now);
		}
	}

	/** Send the call, which has waited for the window. */
	void send() {
		super.beginAttempts(System.nanoTime());
	}

	/** Send the request of an attempt, when the answer is subscribed to. */
	Mono<Payload> request(ClientConnection socket, Payload request) {
		return new Mono<>() {

			@Override
			public void subscribe(CoreSubscriber<? super Payload> attempt) {
				if (OneWayCall.this.state.compareAndExchange(State.UNSENT, State.SENT) == State.WITHDRAWN) {
					request.release();
					return;
				}
				socket.requestOneWay(request).subscribe(attempt);
				if (OneWayCall.this.window != null) {
					OneWayCall.this.caller.proceed();
				}
			}

		};
	}

	/** Keep the call from being sent. Return false if it is too late for that. */
	private boolean tryWithdraw() {
		return this.state.compareAndExchange(State.UNSENT, State.WITHDRAWN) != State.SENT;
	}

	/**
	 * Decide whether a call whose method has returned keeps waiting for a node. After its
	 * timeout, it makes way for calls with other tags, because its node may never return.
	 */
	boolean mayAwaitNode(RpcException failure) {
		boolean othersWait = Objects.requireNonNull(this.window).failWaiting(this, failure);
		return !othersWait || !Duration.ZERO.equals(this.call.deadline().remaining());
	}

	/** Fail the call with the cause of another call's failure, unless it was sent. */
	void failUnsent(RpcException noNode) {
		if (tryWithdraw()) {
			abort(ClientFailures.create(this.call, RpcStatus.UNAVAILABLE, String.valueOf(noNode.getMessage()), null));
		}
	}

	@Override
	protected boolean isLimited() {
		return super.isLimited() && !hasReturned();
	}

	@Override
	protected boolean tryExpire() {
		if (tryWithdraw()) {
			return true;
		}
		if (this.window == null && this.call.deadline().onlyToStart()
				&& OneWayAnswer.of(this.caller.currentContext()) != null) {
			// The director's caller waits, and the node does not know this deadline
			this.caller.onError(ClientFailures.deadlineExceeded(this.call, null));
		}
		return false;
	}

	@Override
	protected RpcException timeout() {
		return this.crowdedOut ? ClientFailures.tooManyUnanswered(this.call) : super.timeout();
	}

	@Override
	protected void ended(boolean responded) {
		super.ended(responded);
		leave();
	}

	private void leave() {
		if (this.window != null && this.entered.getAndSet(false)) {
			this.crowdedOut = this.window.leave(this);
		}
	}

	private enum State {

		UNSENT, SENT, WITHDRAWN

	}

	/** Stands between the call and the subscriber, which may end before the call. */
	private final class Caller extends PassingOperator<Object> {

		private final AtomicBoolean waiting = new AtomicBoolean(true);

		private Caller(CoreSubscriber<? super Object> actual) {
			super(actual);
		}

		private void proceed() {
			if (this.waiting.getAndSet(false)) {
				OneWayCall.this.call.endWait();
				UserCodeErrors.terminate(actual(), null, OneWayCall.this);
			}
		}

		@Override
		public void onComplete() {
			proceed();
		}

		@Override
		public void onError(Throwable failure) {
			OneWayWindow own = OneWayCall.this.window;
			ClientCall failed = OneWayCall.this.call;
			if (this.waiting.getAndSet(false)) {
				super.onError(failure);
			}
			else if (own != null) {
				own.dropped()
					.report(failed.monitor(), failed.route(), failed.requestId(),
							ClientFailures.decode(failed, failure));
			}
		}

		@Override
		public void cancel() {
			this.waiting.set(false);
			if (tryWithdraw()) {
				super.cancel();
			}
		}

	}

}
