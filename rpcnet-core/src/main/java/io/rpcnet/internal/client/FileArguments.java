package io.rpcnet.internal.client;

import java.util.function.Supplier;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.codec.MethodCodec;
import io.rpcnet.internal.codec.jackson.FileTypes;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Arguments with files, which are encoded once for all attempts, before the first one. An
 * attempt may start on an event loop, a stream can be read only once, and a web server
 * deletes an upload when its request ends.
 */
final class FileArguments {

	private final Mono<Void> reading;

	private volatile Supplier<ByteBuf> payload;

	/** Is disabled by reading a file that it could not read again. */
	private final @Nullable ClientFallback fallback;

	FileArguments(MethodCodec codec, @Nullable Object[] arguments, @Nullable ClientFallback fallback) {
		this.fallback = fallback;
		this.payload = () -> codec.arguments().encode(arguments);
		this.reading = Mono
			.defer(() -> Mono.<Void>fromRunnable(this::encode).subscribeOn(RpcScheduler.PAYLOADS.ifNonBlocking()))
			.cache();
	}

	private void encode() {
		try {
			// Jackson's codecs use unpooled heap buffers, which need no release
			this.payload = FileTypes.observe(this.payload, this::disableFallback)::retainedDuplicate;
		}
		catch (RuntimeException | Error ex) {
			// The attempt reports it, like any other failure to encode
			this.payload = () -> {
				throw ex;
			};
		}
	}

	private void disableFallback() {
		if (this.fallback != null) {
			this.fallback.consumed().set(true);
		}
	}

	Mono<Void> read() {
		return this.reading;
	}

	ByteBuf payload() {
		return this.payload.get();
	}

}
