package io.rpcnet.internal.client;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.codec.jackson.FileTypes;
import io.rpcnet.internal.contract.ResultStyle;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.ArgumentForm;

/**
 * Arguments that are encoded once for all attempts of a call. Thread-safe.
 * <ul>
 * <li>Arguments with <b>files</b> are encoded before the first attempt. An attempt may
 * start on an event loop, a stream can be read only once, and a web server deletes an
 * upload when its request ends.</li>
 * <li>The arguments of a <b>future</b> are encoded before its method returns, because the
 * caller may change them afterwards. Raw bytes are not copied.</li>
 * </ul>
 */
final class EncodedArguments {

	private final Supplier<ByteBuf> encoding;

	/** Null if there are no files. */
	private final @Nullable Mono<Void> reading;

	/** If two threads encode arguments without files, the first result counts. */
	private final AtomicReference<@Nullable Supplier<ByteBuf>> result = new AtomicReference<>();

	private volatile boolean needsSnapshot;

	private EncodedArguments(Supplier<ByteBuf> encoding, boolean files, boolean future) {
		this.encoding = encoding;
		this.needsSnapshot = future;
		this.reading = files ? Mono
			.defer(() -> Mono.<Void>fromRunnable(this::encode).subscribeOn(RpcScheduler.PAYLOADS.ifNonBlocking()))
			.cache() : null;
	}

	/**
	 * Return arguments that are not encoded yet, or null if each attempt encodes them.
	 * @param consumed counts the files that a fallback cannot read again, or is null if
	 * there is no fallback
	 */
	static @Nullable EncodedArguments of(ClientMethod method, @Nullable Object[] arguments,
			@Nullable AtomicInteger consumed) {
		boolean files = method.codec().hasFileArguments();
		boolean future = method.contractMethod().result().style() == ResultStyle.FUTURE;
		if (!files && !(future && isSerialized(method.codec().arguments().form()))) {
			return null;
		}
		Supplier<ByteBuf> encoding = () -> method.codec().arguments().encodeToKeep(arguments);
		if (files && consumed != null) {
			FallbackCopies copies = new FallbackCopies(method.contractMethod().javaMethod(), arguments, consumed);
			return new EncodedArguments(() -> FileTypes.observe(encoding, copies), true, future);
		}
		return new EncodedArguments(encoding, files, future);
	}

	private static boolean isSerialized(ArgumentForm form) {
		return form == ArgumentForm.VALUE || form == ArgumentForm.ARRAY;
	}

	/**
	 * Return what must complete before the first attempt, or null if there are no files.
	 */
	@Nullable Mono<Void> reading() {
		return this.reading;
	}

	boolean hasUnreadFiles() {
		return this.reading != null && this.result.get() == null;
	}

	/**
	 * Encode the arguments of a future now. An event loop must not read files, so it only
	 * starts the reading.
	 */
	void takeSnapshot() {
		if (!this.needsSnapshot || this.result.get() != null) {
			return;
		}
		if (this.reading != null) {
			// The call subscribes as well, and reports a failure
			this.reading.onErrorComplete().subscribe();
		}
		else {
			encode();
		}
	}

	/** Record that the call has ended, so that it needs no snapshot. */
	void skipSnapshot() {
		this.needsSnapshot = false;
	}

	/** Return the payload of one attempt. */
	ByteBuf payload() {
		encode();
		return Objects.requireNonNull(this.result.get()).get();
	}

	private void encode() {
		if (this.result.get() == null) {
			this.result.compareAndSet(null, tryEncoding());
		}
	}

	private Supplier<ByteBuf> tryEncoding() {
		try {
			return this.encoding.get()::retainedDuplicate;
		}
		catch (RuntimeException | Error ex) {
			// The attempt reports it, like any other failure to encode
			return () -> {
				throw ex;
			};
		}
	}

}
