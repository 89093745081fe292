package io.rpcnet.internal.server;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.call.WrappedFailures;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.ResultStyle;
import io.rpcnet.internal.server.route.ServiceMethod;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Invokes the blocking handler of one call within a {@link HandlerScope}, and keeps its
 * resource open until the result is serialized. That happens once, after any
 * interceptors, which may change the result on any thread.
 */
final class ScopedHandler {

	private final ServerCall call;

	private final HandlerScope scope;

	/** How many of the handler, the interceptors and the serialization are running. */
	private final AtomicInteger users = new AtomicInteger();

	private final AtomicReference<HandlerScope.Resource> open = new AtomicReference<>(HandlerScope.Resource.NONE);

	ScopedHandler(ServerCall call, HandlerScope scope) {
		this.call = call;
		this.scope = scope;
	}

	/**
	 * Invoke the handler.
	 * @return its result, whose value is {@link Encoded} unless interceptors need it
	 */
	@Nullable Object invoke(@Nullable Object[] arguments) {
		HandlerScope.Resource resource = this.scope.open();
		boolean kept = false;
		retain();
		try {
			Object result = invokeHandler(this.call.serviceMethod(), arguments);
			Object value = valueOf(result);
			if (value == null || this.call.isAbandoned()) {
				return result;
			}
			kept = this.call.isIntercepted();
			return kept ? result : wrap(encode(value));
		}
		finally {
			resource.unbind().run();
			(kept ? this.open.getAndSet(resource) : resource).close().run();
			release();
		}
	}

	/** Serialize the result of the outermost interceptor, and then close the resource. */
	Flux<Object> encode(Flux<Object> intercepted) {
		return Flux.using(this::retain, (count) -> intercepted.concatMap(this::encodeOffLoop), (count) -> release());
	}

	// The cache keeps a cancellation from interrupting a database query
	private Mono<Object> encodeOffLoop(Object value) {
		return Mono.fromSupplier(() -> {
			retain();
			try {
				return this.call.isAbandoned() ? value : encode(value);
			}
			finally {
				release();
			}
		}).subscribeOn(RpcScheduler.PAYLOADS.ifNonBlocking()).cache();
	}

	private int retain() {
		return this.users.incrementAndGet();
	}

	private void release() {
		if (this.users.decrementAndGet() == 0 && this.open.get() != HandlerScope.Resource.NONE) {
			RpcScheduler.PAYLOADS.ifNonBlocking().schedule(this.open.getAndSet(HandlerScope.Resource.NONE).close());
		}
	}

	private Object encode(Object value) {
		ValueCodec codec = this.call.codec().result();
		if (codec == null || value instanceof ByteBuf || this.call.isOneWay()) {
			return value;
		}
		ByteBuf data = CallArguments.encodeValue(this.call, codec, value);
		if (!data.isDirect() && !data.alloc().isDirectBufferPooled()) {
			return new Encoded(data);
		}
		ByteBuf copy = Unpooled.copiedBuffer(data);
		data.release();
		return new Encoded(copy);
	}

	private Object wrap(Object value) {
		ContractMethod.Result declared = this.call.serviceMethod().contractMethod().result();
		Object single = declared.optional() ? Optional.of(value) : value;
		return (declared.style() == ResultStyle.FUTURE) ? CompletableFuture.completedFuture(single) : single;
	}

	private static @Nullable Object invokeHandler(ServiceMethod method, @Nullable Object[] arguments) {
		try {
			Object result = method.invoke(arguments);
			if (result instanceof CompletableFuture<?> future
					&& future.toCompletableFuture().isCompletedExceptionally()) {
				future.whenComplete((value, failure) -> method.errors().load(WrappedFailures.unwrap(failure)));
			}
			return result;
		}
		catch (RuntimeException ex) {
			method.errors().load(WrappedFailures.unwrap(ex));
			throw ex;
		}
	}

	private static @Nullable Object valueOf(@Nullable Object result) {
		if (result instanceof CompletionStage<?> stage) {
			CompletableFuture<?> future = stage.toCompletableFuture();
			return (future.isDone() && !future.isCompletedExceptionally()) ? valueOf(future.join()) : null;
		}
		return (result instanceof Optional<?> optional) ? optional.orElse(null) : result;
	}

	/**
	 * A serialized result.
	 *
	 * @param data an unpooled heap buffer, which does not leak if the call has ended
	 */
	record Encoded(ByteBuf data) {
	}

}
