package io.rpcnet.internal.server;

import java.util.function.Function;

import io.rsocket.Payload;
import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.CorePublisher;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;

import io.rpcnet.CallLabels;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.OneWayAnswer;
import io.rpcnet.internal.call.RouteForwarder;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.contract.RouteParts;
import io.rpcnet.internal.frame.FrameLimits;
import io.rpcnet.internal.server.limit.InFlightCall;
import io.rpcnet.internal.server.limit.InFlightCalls;
import io.rpcnet.internal.server.limit.Permits;
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.BorrowedPayload;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.NotExecutedException;

/**
 * Handles the requests of one connection, on its event loop.
 * <p>
 * Request payloads are heap buffers. They are released when the arguments are read or the
 * request is rejected. If the call is cancelled before its thread starts, the garbage
 * collector takes them. Response payloads belong to RSocket.
 */
final class RpcResponder implements RSocket {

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

	@Override
	public Mono<Void> fireAndForget(Payload payload) {
		return single(Interaction.FIRE_AND_FORGET, payload).onErrorComplete().then();
	}

	@Override
	public Mono<Payload> requestResponse(Payload payload) {
		return single(Interaction.REQUEST_RESPONSE, payload);
	}

	private Mono<Payload> single(Interaction sent, Payload payload) {
		return new Mono<>() {
			@Override
			public void subscribe(CoreSubscriber<? super Payload> actual) {
				open(sent, payload, null, actual);
			}
		};
	}

	@Override
	public Flux<Payload> requestStream(Payload payload) {
		return many(Interaction.REQUEST_STREAM, payload, null);
	}

	@Override
	public Flux<Payload> requestChannel(Publisher<Payload> payloads) {
		ChannelItems items = new ChannelItems();
		return Flux.from(payloads).map(items::arrived).switchOnFirst((signal, all) -> {
			Payload first = signal.get();
			return (first != null) ? many(Interaction.REQUEST_CHANNEL, first, (permits) -> items.count(all, permits))
					: all;
		}).contextWrite(ServerFailures::logDroppedErrors);
	}

	private Flux<Payload> many(Interaction sent, Payload first, @Nullable Function<Permits, Flux<Payload>> channel) {
		return new Flux<>() {
			@Override
			public void subscribe(CoreSubscriber<? super Payload> actual) {
				open(sent, first, channel, actual);
			}
		};
	}

	/**
	 * Open a call of any kind, from any entry.
	 * @param channel all payloads of a channel, or null if the request has only the first
	 */
	private void open(Interaction sent, Payload first, @Nullable Function<Permits, Flux<Payload>> channel,
			CoreSubscriber<? super Payload> caller) {
		ServerCall call = newCall();
		CoreSubscriber<? super Payload> actual = caller;
		Interaction kind = sent;
		InFlightCall inFlight;
		try {
			if (sent == Interaction.FIRE_AND_FORGET) {
				call.markOneWay(null);
			}
			CallMetadata request = read(call, first);
			if (sent == Interaction.REQUEST_RESPONSE && request.oneWay()) {
				this.peer.link().recordOneWayCall();
				kind = Interaction.FIRE_AND_FORGET;
				OneWayAnswer answer = OneWayAnswer.to(caller);
				call.markOneWay(answer);
				actual = answer;
			}
			inFlight = arrive(call, kind, first, actual);
		}
		catch (Throwable ex) {
			call.identify();
			Operators.error(actual, reject(call, first, ex));
			return;
		}
		// With a Publisher, automatic propagation would restore thread-locals for each
		// signal
		CorePublisher<Payload> responses;
		try {
			// Spring Security relies on a hook on the last operator
			responses = Operators
				.onLastAssembly(responses(call, kind, first, (channel != null) ? channel.apply(call.permits()) : null));
		}
		catch (Throwable ex) {
			Operators.error(inFlight, ex);
			return;
		}
		responses.subscribe(inFlight);
	}

	private ServerCall newCall() {
		// Operators of earlier handlers may have left keys on this event loop. Those on
		// the thread of an HTTP request belong to its filters
		if (this.admission.origin() == CallOrigin.RSOCKET) {
			CallLabels.clearMdc();
		}
		return new ServerCall(this.runtime, this.peer, this.admission, new Permits(this.limits));
	}

	private CallMetadata read(ServerCall call, Payload first) {
		CallMetadata request = call.read(first);
		if (this.caller != null) {
			this.caller.count(request.route());
		}
		return request;
	}

	/**
	 * Take the permits that a call needs on arrival, and count it as in flight.
	 * @throws RpcException if the node does not accept the call now
	 */
	private InFlightCall arrive(ServerCall call, Interaction kind, Payload first,
			CoreSubscriber<? super Payload> actual) {
		InFlightCalls all = this.limits.open();
		String route = call.route();
		boolean single = kind == Interaction.FIRE_AND_FORGET || kind == Interaction.REQUEST_RESPONSE;
		// The first condition avoids an allocation for all other routes
		boolean builtIn = route.startsWith(Contract.BUILT_IN)
				&& RouteParts.contract(route).startsWith(Contract.BUILT_IN);
		String refusal = (builtIn || this.limits.followsReadiness()) ? null : all.refusal();
		if (refusal != null) {
			throw NotExecutedException.notReady(refusal);
		}
		if (!call.expectsRoomForResponse(false)) {
			throw noRoomForResponse();
		}
		call.permits().takeSlots(call.isOneWay(), single && !builtIn);
		InFlightCall inFlight = new InFlightCall(actual, call.permits(), route, single);
		// A drain first rejects, then counts, so it misses no call that is handled. No
		// caller would send a fire-and-forget request again
		if (!builtIn && !call.hidesFailure() && all.isRejecting(call.isOneWay() && this.limits.followsReadiness())) {
			inFlight.withdraw();
			throw new NotExecutedException("The node is draining and accepts no new calls: call another node.", null);
		}
		// An HTTP body is counted as it arrives
		int size = first.data().readableBytes();
		if (size > FrameLimits.FRAGMENT_SIZE && call.origin() == CallOrigin.RSOCKET) {
			call.permits().takeLargeRequest(size, !single);
		}
		return inFlight;
	}

	private static RpcException noRoomForResponse() {
		return NotExecutedException
			.withoutMemory("The node has no memory left for the response, because of other large "
					+ "responses: try again later, or on another node.");
	}

	/** Return the responses of a call that has arrived, or the error to send. */
	private CorePublisher<Payload> responses(ServerCall call, Interaction kind, Payload first,
			@Nullable Flux<Payload> channel) {
		boolean single = kind == Interaction.FIRE_AND_FORGET || kind == Interaction.REQUEST_RESPONSE;
		try {
			RSocket other = (this.forwarder != null) ? this.forwarder.receiver(call.read(first)) : null;
			if (other != null) {
				if (!call.expectsRoomForResponse(true)) {
					call.identify();
					throw noRoomForResponse();
				}
				return forward(other, kind, first, channel);
			}
			boolean admitted = call.open(first, kind);
			if (!admitted || call.isIntercepted()) {
				// The payload is read later, when its buffer may hold another frame
				BorrowedPayload.keep(first);
			}
			if (admitted) {
				return single ? ServerCallMono.of(call, first) : ServerCallFlux.of(call, first, channel);
			}
			Mono<Void> verified = call.verifyCaller()
				.onErrorMap((ex) -> reject(call, first, ex))
				.doOnCancel(() -> cancelUnverified(call));
			return single ? verified.then(Mono.defer(() -> ServerCallMono.of(call, first)))
					: verified.thenMany(Flux.defer(() -> ServerCallFlux.of(call, first, channel)));
		}
		catch (Throwable ex) {
			return Mono.error(reject(call, first, ex));
		}
	}

	private static CorePublisher<Payload> forward(RSocket other, Interaction kind, Payload first,
			@Nullable Flux<Payload> channel) {
		// The payload is sent on another thread, when its buffer may hold another frame.
		// Its metadata has been read
		BorrowedPayload.keepData(first);
		return switch (kind) {
			case FIRE_AND_FORGET -> other.fireAndForget(first).cast(Payload.class);
			case REQUEST_RESPONSE -> other.requestResponse(first);
			default -> (channel != null) ? other.requestChannel(channel) : other.requestStream(first);
		};
	}

	/** Report a request that was rejected before it could be opened, and release it. */
	void reportRejection(Payload request, RpcException failure) {
		ServerCall call = newCall();
		read(call, request);
		call.identify();
		reject(call, request, failure);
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
		this.limits.calls().close();
		if (this.caller != null) {
			this.caller.close();
		}
	}

}
