package io.rpcnet.internal.client;

import java.util.function.UnaryOperator;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.Payload;
import io.rsocket.exceptions.ApplicationErrorException;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.balancer.node.Attempt;
import io.rpcnet.internal.call.CallFlux;
import io.rpcnet.internal.call.FatalErrors;
import io.rpcnet.internal.codec.MethodCodec;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.OwnedPayload;

/**
 * Encodes the caller's stream for one attempt of a channel.
 */
final class ChannelRequest extends CallFlux<ClientCall, Object, ByteBuf> {

	private final Attempt attempt;

	private final ValueCodec codec;

	private boolean opened;

	private ChannelRequest(ClientCall call, Attempt attempt, ValueCodec codec, Flux<Object> items) {
		super(call, items);
		this.attempt = attempt;
		this.codec = codec;
	}

	/**
	 * Return the payloads of another attempt. The first payload carries the metadata. Its
	 * data is the plain arguments if there are any, or else the first item.
	 */
	static Flux<Payload> payloads(ClientCall call, Attempt attempt) {
		ClientMethod method = call.clientMethod();
		ChannelRequest items = new ChannelRequest(call, attempt, method.codec().item(), call.stream().attempt());
		if (!method.contractMethod().values().isEmpty()) {
			return Flux.concat(Mono.fromCallable(() -> ClientPayloads.request(call, attempt, System.nanoTime())),
					items.map(OwnedPayload::of));
		}
		return items.map(items::payload)
			.switchIfEmpty(Mono
				.fromCallable(() -> ClientPayloads.request(call, attempt, Unpooled.EMPTY_BUFFER, System.nanoTime())));
	}

	/** Return the items of a stream argument, which all attempts share. */
	static SentStream stream(Publisher<Object> items, MethodCodec codec) {
		UnaryOperator<Object> encode = (item) -> (item instanceof ByteBuf || item instanceof EncodedItem) ? item
				: new EncodedItem(codec.encodeItemToKeep(item));
		return new SentStream(FatalErrors.signalling(MethodCodec.readsFiles(codec.item())
				? Flux.from(items).publishOn(RpcScheduler.PAYLOADS.get(), 1).map(encode) : items), encode);
	}

	private Payload payload(ByteBuf item) {
		if (this.opened) {
			return OwnedPayload.of(item);
		}
		this.opened = true;
		return ClientPayloads.firstItem(this.call, this.attempt, item);
	}

	@Override
	protected ByteBuf item(Object item) {
		this.call.deadline().recordProgress();
		return this.call.recordRequest(
				(item instanceof EncodedItem early) ? early.data().retainedDuplicate() : this.codec.encode(item));
	}

	@Override
	public Throwable failure(Throwable failure) {
		this.call.stream().recordFailure(failure);
		// The caller gets the failure itself, and the node needs no details
		return new ApplicationErrorException("The caller's stream failed");
	}

	/**
	 * The first item, or one with files, encoded early for the reasons at
	 * {@link EncodedArguments}.
	 */
	private record EncodedItem(ByteBuf data) {
	}

}
