package io.rpcnet.internal.server;

import io.rsocket.Payload;
import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Signal;

import io.rpcnet.CallLabels;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.OneWayAnswer;
import io.rpcnet.internal.call.RouteForwarder;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.server.limit.LimitedRSocket;
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.BorrowedPayload;
import io.rpcnet.internal.wire.CallMetadata;

/**
 * Handles the requests of one connection, on its event loop.
 * <p>
 * Request payloads are heap buffers. They are released when the arguments are read or the
 * request is rejected. If the call is cancelled before its thread starts, the garbage
 * collector takes them. Response payloads belong to RSocket.
 */
final class RpcResponder implements RSocket, LimitedRSocket.Rejector {

	private final ServerRuntime runtime;

	private final RpcPeer peer;

	private final CallAdmission admission;

	private final RouteForwarder.@Nullable Connection forwarder;

	private final Callers.@Nullable Connection caller;

	private final RequestLimits.Connection limits;

	/**
	 * Create the responder of a connection.
	 * @param mimeType the format of payloads whose request names none
	 * @param token the token in SETUP, or null
	 * @param origin how the calls arrive
	 * @param caller counts the calls, or null if they need not be counted
	 */
	RpcResponder(ServerRuntime runtime, RpcPeer peer, String mimeType, @Nullable BearerToken token, CallOrigin origin,
			Callers.@Nullable Connection caller, RequestLimits.Connection limits) {
		this.runtime = runtime;
		this.peer = peer;
		this.admission = new CallAdmission(runtime, peer, mimeType, token, origin);
		this.forwarder = (runtime.forwarder() != null) ? runtime.forwarder()
			.open(peer, mimeType, token, runtime.routes()::hasContractOf, this.admission::isOfDirector) : null;
		this.caller = caller;
		this.limits = limits;
	}

	private ServerCall newCall() {
		return newCall(this.limits);
	}

	private ServerCall newOneWayCall(@Nullable OneWayAnswer answer) {
		return newCall(this.limits.ofOneWayCall()).asOneWay(answer);
	}

	private ServerCall newCall(RequestLimits.Connection applied) {
		// Operators of earlier handlers may have left keys on this event loop. Those on
		// the thread of an HTTP request belong to its filters
		if (this.admission.origin() == CallOrigin.RSOCKET) {
			CallLabels.clearMdc();
		}
		return new ServerCall(this.runtime, this.peer, this.admission, applied);
	}

	@Override
	public Throwable reject(@Nullable Payload payload, RpcException failure) {
		return ServerFailures.fail(identify(payload), failure);
	}

	@Override
	public void drop(Payload payload, RpcException failure) {
		ServerFailures.fail(identify(payload).asOneWay(null), failure);
	}

	/** Create a call that is rejected, reading no more than its metadata. */
	private ServerCall identify(@Nullable Payload payload) {
		ServerCall call = newCall();
		if (payload != null) {
			call.identify(payload);
		}
		if (this.caller != null) {
			this.caller.count(call.route());
		}
		return call;
	}

	@Override
	public Mono<Void> fireAndForget(Payload payload) {
		return new Mono<>() {

			@Override
			public void subscribe(CoreSubscriber<? super Void> actual) {
				OneWayAnswer answer = OneWayAnswer.of(actual.currentContext());
				Mono<Void> handled = handleOneWay(newOneWayCall(answer), payload);
				((answer != null) ? handled : handled.onErrorComplete()).subscribe(actual);
			}

		};
	}

	private Mono<Void> handleOneWay(ServerCall call, Payload payload) {
		try {
			RSocket other = otherReceiver(call, payload);
			if (other != null) {
				return other.fireAndForget(payload);
			}
			Mono<Void> pending = open(call, payload, Interaction.FIRE_AND_FORGET);
			return (pending != null) ? pending.then(Mono.defer(() -> ServerCallMono.fireAndForget(call, payload)))
					: ServerCallMono.fireAndForget(call, payload);
		}
		catch (Throwable ex) {
			return Mono.error(reject(call, payload, ex));
		}
	}

	@Override
	public Mono<Payload> requestResponse(Payload payload) {
		ServerCall call = newCall();
		try {
			RSocket other = otherReceiver(call, payload);
			if (other != null) {
				return other.requestResponse(payload);
			}
			Mono<Void> pending = open(call, payload, Interaction.REQUEST_RESPONSE);
			return (pending != null) ? pending.then(Mono.defer(() -> ServerCallMono.requestResponse(call, payload)))
					: ServerCallMono.requestResponse(call, payload);
		}
		catch (Throwable ex) {
			return Mono.error(reject(call, payload, ex));
		}
	}

	@Override
	public Flux<Payload> requestStream(Payload payload) {
		return respondWithStream(payload, null);
	}

	@Override
	public Flux<Payload> requestChannel(Publisher<Payload> payloads) {
		return Flux.from(payloads).switchOnFirst(this::respondToChannel).contextWrite(ServerFailures::logDroppedErrors);
	}

	private Publisher<Payload> respondToChannel(Signal<? extends Payload> signal, Flux<Payload> payloads) {
		Payload first = signal.get();
		return (first != null) ? respondWithStream(first, payloads) : payloads;
	}

	/**
	 * Handle a call with many results.
	 * @param channel all payloads of a channel, or null if the request has only the first
	 */
	private Flux<Payload> respondWithStream(Payload first, @Nullable Flux<Payload> channel) {
		ServerCall call = newCall();
		try {
			RSocket other = otherReceiver(call, first);
			if (other != null) {
				return (channel != null) ? other.requestChannel(channel) : other.requestStream(first);
			}
			Mono<Void> pending = open(call, first,
					(channel != null) ? Interaction.REQUEST_CHANNEL : Interaction.REQUEST_STREAM);
			return (pending != null) ? pending.thenMany(Flux.defer(() -> ServerCallFlux.of(call, first, channel)))
					: ServerCallFlux.of(call, first, channel);
		}
		catch (Throwable ex) {
			return Flux.error(reject(call, first, ex));
		}
	}

	/**
	 * Return the receiver of a call to a contract of other nodes. Return null if this
	 * node handles or rejects the call.
	 */
	private @Nullable RSocket otherReceiver(ServerCall call, Payload payload) {
		CallMetadata request = call.read(payload);
		if (this.caller != null) {
			this.caller.count(request.route());
		}
		RSocket other = (this.forwarder != null) ? this.forwarder.receiver(request) : null;
		if (other != null) {
			// The payload is sent on another thread, when its buffer may hold another
			// frame. Its metadata has been read
			BorrowedPayload.keepData(payload);
		}
		return other;
	}

	/**
	 * Open a call. Return null if it can be handled at once, as nearly all can. Otherwise
	 * return a publisher that completes when the caller is verified, or fails with the
	 * error to send.
	 */
	private static @Nullable Mono<Void> open(ServerCall call, Payload payload, Interaction interaction) {
		boolean admitted = call.open(payload, interaction);
		if (!admitted || call.isIntercepted()) {
			// The payload is read later, when its buffer may hold another frame
			BorrowedPayload.keep(payload);
		}
		return admitted ? null
				: call.verifyCaller()
					.onErrorMap((ex) -> reject(call, payload, ex))
					.doOnCancel(() -> cancelUnverified(call));
	}

	// The operator that ends other calls exists only after the verification
	private static void cancelUnverified(ServerCall call) {
		if (call.end(RpcStatus.CANCELLED, null) && call.isOneWay()) {
			ServerFailures.reportCutOff(call);
		}
	}

	private static Throwable reject(ServerCall call, Payload payload, Throwable failure) {
		payload.release();
		return ServerFailures.fail(call, failure);
	}

	@Override
	public void dispose() {
		if (this.caller != null) {
			this.caller.close();
		}
	}

}
