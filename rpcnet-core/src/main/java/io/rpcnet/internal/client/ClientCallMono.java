package io.rpcnet.internal.client;

import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.CallMono;

/**
 * The result of a call that has at most one: the first response to any of its attempts.
 * The call is sent when the result is requested.
 */
public sealed class ClientCallMono extends CallMono<ClientCall, Payload, Object> permits OneWayCall {

	private final CallAttempts attempts;

	private final @Nullable WaitingCaller waiting;

	ClientCallMono(ClientCall call, @Nullable WaitingCaller waiting) {
		super(call);
		this.waiting = waiting;
		this.attempts = new CallAttempts(call, this, Long.MAX_VALUE);
	}

	/** Return the result of a forwarded call. */
	public static Mono<Object> of(ClientCall call) {
		return of(call, null);
	}

	/**
	 * Return the result of a call.
	 * @param waiting the thread that decodes a large result, or null
	 */
	static Mono<Object> of(ClientCall call, @Nullable WaitingCaller waiting) {
		return call.isOneWay() ? OneWayCall.create(call) : new ClientCallMono(call, waiting);
	}

	@Override
	public Context context(Context context) {
		return ClientContext.of(context);
	}

	@Override
	protected void begin(long now) {
		this.call.begin(currentContext(), now);
		beginAttempts(now);
	}

	protected void beginAttempts(long now) {
		this.attempts.begin(now);
	}

	@Override
	protected void onLongRunning() {
		this.attempts.last().watch();
	}

	@Override
	protected @Nullable Object result(Payload response) {
		if (this.waiting == null || response.data().readableBytes() <= WaitingCaller.LARGE) {
			return decode(response);
		}
		return this.waiting.defer(() -> {
			try {
				return decode(response);
			}
			catch (RuntimeException ex) {
				throw Exceptions.propagate(thrown(ex));
			}
		});
	}

	private @Nullable Object decode(Payload response) {
		Object result = ClientPayloads.decode(this.call, response);
		this.call.end(null, null);
		return result;
	}

	@Override
	public void recordEnd(@Nullable RpcStatus status) {
		this.call.end(status, null);
	}

	@Override
	protected boolean needsOffloading(Payload response) {
		return this.waiting == null && isLarge(response);
	}

	@Override
	public Throwable failure(Throwable failure) {
		return ClientFailures.fail(this.call, failure);
	}

	@Override
	public Throwable thrown(Throwable thrown) {
		return ClientFailures.failLocally(this.call, thrown);
	}

	@Override
	protected Throwable tooLate() {
		RpcException failure = timeout();
		this.call.end(failure.status(), failure);
		return failure;
	}

	protected RpcException timeout() {
		return ClientFailures.deadlineExceeded(this.call, null);
	}

	@Override
	protected void discard(Payload response) {
		response.release();
	}

	@Override
	protected boolean isLimited() {
		return this.call.deadline().limited();
	}

	@Override
	protected long deadline() {
		return this.call.deadline().nanos();
	}

	@Override
	protected void ended(boolean responded) {
		if (responded) {
			this.attempts.last().release();
		}
		else {
			this.attempts.cancel();
		}
	}

}
