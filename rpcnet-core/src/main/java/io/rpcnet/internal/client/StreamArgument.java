package io.rpcnet.internal.client;

import java.util.Objects;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;

import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.call.FatalErrors;
import io.rpcnet.internal.call.Publishers;
import io.rpcnet.internal.codec.MethodCodec;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * The argument of a channel that is a stream. All attempts of the call share it.
 */
final class StreamArgument {

	private final ContractMethod method;

	private final ValueCodec codec;

	private final @Nullable Object[] arguments;

	private @Nullable SentStream stream;

	private volatile @Nullable Throwable failure;

	StreamArgument(ContractMethod method, ValueCodec codec, @Nullable Object[] arguments) {
		this.method = method;
		this.codec = codec;
		this.arguments = arguments;
	}

	/**
	 * Start another attempt, which replaces the previous attempt.
	 * @return the stream from its first item on, to be subscribed to once
	 */
	Flux<Object> nextAttempt() {
		SentStream existing = this.stream;
		SentStream used = (existing != null) ? existing : new SentStream(publisher());
		this.stream = used;
		return used.attempt();
	}

	private Publisher<?> publisher() {
		ContractMethod.Stream parameter = Objects.requireNonNull(this.method.stream(),
				"The method has no stream parameter");
		Object argument = this.arguments[parameter.position()];
		if (argument == null) {
			IllegalArgumentException missing = new IllegalArgumentException(
					"The stream passed to '%s' must not be null: use Flux.empty()".formatted(this.method.route()));
			this.failure = missing;
			throw missing;
		}
		Publisher<Object> items = Publishers.of(parameter.adapter(), argument);
		return FatalErrors.signalling(MethodCodec.readsFiles(this.codec) ? Flux.from(items)
			.publishOn(RpcScheduler.PAYLOADS.get(), 1)
			.<Object>map((item) -> new EncodedItem(this.codec.encode(item))) : items);
	}

	boolean isSettled() {
		return this.stream != null && this.stream.isSettled();
	}

	/** Rule out further attempts. */
	void settle() {
		if (this.stream != null) {
			this.stream.settle();
		}
	}

	/** Keep the failure of the stream, so that the call fails with it. */
	void recordFailure(Throwable failure) {
		this.failure = failure;
	}

	/** Return and clear the failure of the stream, or null if it has none. */
	@Nullable Throwable takeFailure() {
		Throwable taken = this.failure;
		if (taken != null) {
			this.failure = null;
		}
		return taken;
	}

	/** An item with files, encoded early for the reasons at {@link FileArguments}. */
	record EncodedItem(ByteBuf data) {
	}

}
