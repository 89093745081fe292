package io.rpcnet.internal.forward;

import io.rsocket.Payload;
import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.CorePublisher;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;

import io.rpcnet.internal.call.DroppedOneWayCalls;
import io.rpcnet.internal.call.ForwardedRequest;
import io.rpcnet.internal.call.OneWayAnswer;
import io.rpcnet.internal.client.ClientCall;
import io.rpcnet.internal.client.ClientCallFlux;
import io.rpcnet.internal.client.ClientCallMono;
import io.rpcnet.internal.client.ClientMethod;
import io.rpcnet.internal.context.CallSpan;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.wire.BorrowedPayload;
import io.rpcnet.internal.wire.WireErrors;

/**
 * Passes one request on to a node, and its responses back. The kind of request decides
 * which method is called, once.
 */
record ForwardedCall(ForwardingClient client, ForwardedRequest request) implements RSocket {

	@Override
	public Mono<Void> fireAndForget(Payload payload) {
		return single(Interaction.FIRE_AND_FORGET, payload);
	}

	@Override
	public Mono<Payload> requestResponse(Payload payload) {
		return single(Interaction.REQUEST_RESPONSE, payload);
	}

	private <T> Mono<T> single(Interaction interaction, Payload payload) {
		return new Mono<>() {

			@Override
			public void subscribe(CoreSubscriber<? super T> actual) {
				call(interaction, BorrowedPayload.keepData(payload), actual);
			}

		};
	}

	@Override
	public Flux<Payload> requestStream(Payload payload) {
		return many(Interaction.REQUEST_STREAM, BorrowedPayload.keepData(payload));
	}

	@Override
	public Flux<Payload> requestChannel(Publisher<Payload> payloads) {
		// An item is sent on another thread, and the first one perhaps to several nodes
		return many(Interaction.REQUEST_CHANNEL, Flux.from(payloads).map(BorrowedPayload::keepData));
	}

	private Flux<Payload> many(Interaction interaction, Object argument) {
		return new Flux<>() {

			@Override
			public void subscribe(CoreSubscriber<? super Payload> actual) {
				call(interaction, argument, actual);
			}

		};
	}

	private void call(Interaction interaction, Object argument, CoreSubscriber<?> actual) {

		ClientMethod method = null;
		CorePublisher<Object> results;
		@Nullable CallSpan span;
		try {
			method = this.client.method(this.request, interaction);
			span = this.client.span(method, this.request);
			ClientCall call = ClientCall.of(method, new Object[] { argument }, this.request);
			results = switch (interaction) {
				case REQUEST_RESPONSE -> ClientCallMono.of(call);
				case FIRE_AND_FORGET -> reportingLoss(call, method, actual);
				default -> ClientCallFlux.of(call);
			};
		}
		catch (Throwable ex) {
			if (interaction == Interaction.FIRE_AND_FORGET) {
				reportLoss(method, ex, actual);
			}
			Operators.error(actual, WireErrors.forward(ex, this.request.metadata().requestId()));
			return;
		}
		ForwardedResponses responses = new ForwardedResponses(actual, this.request);
		results.subscribe((span != null) ? new TracedResponses(responses, span) : responses);
	}

	// A call that has been sent continues when a drain cancels it
	private Mono<Object> reportingLoss(ClientCall call, ClientMethod method, CoreSubscriber<?> actual) {
		return ClientCallMono.of(call).doOnError((failure) -> reportLoss(method, failure, actual)).doOnCancel(() -> {
			if (call.node() == null) {
				reportLoss(method, DroppedOneWayCalls.cutOff(), actual);
			}
		});
	}

	private void reportLoss(@Nullable ClientMethod method, Throwable failure, CoreSubscriber<?> actual) {
		OneWayAnswer answer = OneWayAnswer.of(actual.currentContext());
		if (answer == null || !answer.isAwaited()) {
			this.client.reportDropped(method, this.request, failure);
		}
	}

}
