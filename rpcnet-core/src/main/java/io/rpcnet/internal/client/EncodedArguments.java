package io.rpcnet.internal.client;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.internal.codec.ArgumentsCodec;
import io.rpcnet.internal.codec.jackson.FileTypes;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Arguments that are encoded once for all attempts of a call. Thread-safe.
 * <ul>
 * <li>Arguments with <b>files</b> are encoded before the first attempt. An attempt may
 * start on an event loop, a stream can be read only once, and a web server deletes an
 * upload when its request ends.</li>
 * <li>The arguments of a <b>future</b> or a <b>publisher</b> are encoded before its
 * subscription returns, because the caller may change them afterwards.</li>
 * <li>The arguments of a <b>one-way call</b> are encoded before it waits for its
 * {@link OneWayWindow}, which counts their bytes.</li>
 * </ul>
 */
final class EncodedArguments {

	private static final AtomicReferenceFieldUpdater<EncodedArguments, @Nullable Object> RESULT = AtomicReferenceFieldUpdater
		.newUpdater(EncodedArguments.class, Object.class, "result");

	private final ArgumentsCodec codec;

	private final @Nullable Object[] arguments;

	/** Null if there are no files. */
	private final @Nullable Mono<Void> reading;

	/**
	 * The payload, or the failure to encode it. If two threads encode arguments without
	 * files, the first result counts.
	 */
	private volatile @Nullable Object result;

	private volatile boolean needsSnapshot;

	private EncodedArguments(ClientMethod method, @Nullable Object[] arguments, @Nullable AtomicInteger consumed) {
		this.codec = method.codec().arguments();
		this.arguments = arguments;
		this.needsSnapshot = returnsEarly(method);
		this.reading = method.codec().hasFileArguments() ? readFiles((consumed != null)
				? new FallbackCopies(method.contractMethod().javaMethod(), arguments, consumed) : null) : null;
	}

	/**
	 * Return arguments that are not encoded yet, or null if each attempt encodes them.
	 * @param consumed counts the files that a fallback cannot read again, or is null if
	 * there is no fallback
	 */
	static @Nullable EncodedArguments of(ClientMethod method, @Nullable Object[] arguments,
			@Nullable AtomicInteger consumed) {
		boolean once = method.window() != null || method.codec().hasFileArguments()
				|| (returnsEarly(method) && method.codec().arguments().mayChange());
		return once ? new EncodedArguments(method, arguments, consumed) : null;
	}

	private static boolean returnsEarly(ClientMethod method) {
		return method.contractMethod().result().adapter() != null;
	}

	private Mono<Void> readFiles(@Nullable FallbackCopies copies) {
		return Mono.defer(
				() -> Mono.<Void>fromRunnable(() -> encode(copies)).subscribeOn(RpcScheduler.PAYLOADS.ifNonBlocking()))
			.cache();
	}

	/**
	 * Return what must complete before the first attempt, or null if there are no files.
	 */
	@Nullable Mono<Void> reading() {
		return this.reading;
	}

	boolean hasUnreadFiles() {
		return this.reading != null && this.result == null;
	}

	/**
	 * Encode the arguments now, if the caller continues before the call has ended. An
	 * event loop must not read files, so it only starts the reading.
	 */
	void takeSnapshot() {
		if (!this.needsSnapshot || this.result != null) {
			return;
		}
		if (this.reading != null) {
			// The call subscribes as well, and reports a failure
			this.reading.onErrorComplete().subscribe();
		}
		else {
			encode(null);
		}
	}

	/** Record that the call has succeeded, so that it needs no snapshot. */
	void skipSnapshot() {
		this.needsSnapshot = false;
	}

	/** Encode the arguments, and return their size. An attempt reports a failure. */
	int size() {
		return (encode(null) instanceof ByteBuf encoded) ? encoded.readableBytes() : 0;
	}

	/** Return the payload of one attempt. */
	ByteBuf payload() {
		Object encoded = encode(null);
		if (encoded instanceof Throwable failure) {
			ReflectionUtils.rethrowRuntimeException(failure);
		}
		return ((ByteBuf) encoded).retainedDuplicate();
	}

	/**
	 * Return the arguments for a fallback, which are decoded from the snapshot if the
	 * caller may have changed its own objects.
	 */
	@Nullable Object[] asSent() {
		if (!this.needsSnapshot || hasUnreadFiles()) {
			return this.arguments;
		}
		try {
			@Nullable Object[] copies = this.arguments.clone();
			this.codec.decode(payload(), this.codec.form(), copies);
			return copies;
		}
		catch (RpcException ex) {
			// A caller's copy of a type need not be readable
			return this.arguments;
		}
	}

	private Object encode(@Nullable FallbackCopies copies) {
		if (this.result == null) {
			RESULT.compareAndSet(this, null, tryEncoding(copies));
		}
		return Objects.requireNonNull(this.result);
	}

	private Object tryEncoding(@Nullable FallbackCopies copies) {
		try {
			return (copies != null) ? FileTypes.observe(() -> this.codec.encodeToKeep(this.arguments), copies)
					: this.codec.encodeToKeep(this.arguments);
		}
		catch (RuntimeException | Error ex) {
			// The attempt reports it, like any other failure to encode
			return ex;
		}
	}

}
