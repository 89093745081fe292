package io.rpcnet.internal.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.Payload;
import io.rsocket.exceptions.ApplicationErrorException;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.balancer.Attempt;
import io.rpcnet.internal.call.CallFlux;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.contract.ContractMethod.Stream;
import io.rpcnet.internal.wire.OwnedPayload;

/**
 * Writes the request of a call that sends a stream, once for each attempt.
 */
final class ChannelRequest {

	private final ClientCall call;

	private final ClientMethod method;

	private final Stream parameter;

	private final @Nullable Object argument;

	private @Nullable SentStream stream;

	private volatile @Nullable Throwable failure;

	/**
	 * Create the request.
	 * @param parameter the parameter that takes the stream
	 * @param argument the caller's stream, as the Java method has got it
	 */
	ChannelRequest(ClientCall call, ClientMethod method, Stream parameter, @Nullable Object argument) {
		this.call = call;
		this.method = method;
		this.parameter = parameter;
		this.argument = argument;
	}

	/**
	 * Write the request for another attempt. The first payload has the metadata: that of
	 * the plain arguments if there are any, else that of the first item.
	 */
	Flux<Payload> write(Attempt attempt) {
		Items items = new Items(attempt, this.method.codec().item(), callerStream().attempt());
		if (!this.method.contractMethod().values().isEmpty()) {
			return Flux.concat(Mono.fromCallable(() -> this.call.request(attempt, System.nanoTime())),
					items.map(OwnedPayload::of));
		}
		return items.map(items::payload)
			.switchIfEmpty(Mono.fromCallable(() -> this.call.request(attempt, Unpooled.EMPTY_BUFFER)));
	}

	private SentStream callerStream() {
		SentStream known = this.stream;
		SentStream used = (known != null) ? known : new SentStream(publisher());
		this.stream = used;
		return used;
	}

	private Publisher<?> publisher() {
		if (this.argument == null) {
			IllegalArgumentException missing = new IllegalArgumentException(
					"The stream passed to '%s' must not be null: use Flux.empty()".formatted(this.call.route()));
			this.failure = missing;
			throw missing;
		}
		return this.parameter.adapter().toPublisher(this.argument);
	}

	boolean isSettled() {
		return this.stream != null && this.stream.isSettled();
	}

	/**
	 * Rule out further attempts.
	 */
	void settle() {
		if (this.stream != null) {
			this.stream.settle();
		}
	}

	/**
	 * Return once how the caller's own stream failed, or null when it did not.
	 */
	@Nullable Throwable takeFailure() {
		Throwable taken = this.failure;
		if (taken != null) {
			this.failure = null;
		}
		return taken;
	}

	/**
	 * The items of one attempt, as data of payloads.
	 */
	private final class Items extends CallFlux<Object, ByteBuf> {

		private final Attempt attempt;

		private final ValueCodec codec;

		private boolean opened;

		private Items(Attempt attempt, ValueCodec codec, Flux<Object> items) {
			super(items);
			this.attempt = attempt;
			this.codec = codec;
		}

		private Payload payload(ByteBuf item) {
			if (this.opened) {
				return OwnedPayload.of(item);
			}
			this.opened = true;
			return ChannelRequest.this.call.request(this.attempt, item);
		}

		@Override
		protected ByteBuf item(Object item) {
			return ChannelRequest.this.call.counted(this.codec.encode(item));
		}

		@Override
		protected Throwable failure(Throwable failure) {
			ChannelRequest.this.failure = failure;
			// The caller gets it back; the node needs no details
			return new ApplicationErrorException("The caller's stream failed");
		}

		@Override
		public void log(Throwable thrown) {
			UserCodeErrors.log(ChannelRequest.this.call, thrown);
		}

	}

}
