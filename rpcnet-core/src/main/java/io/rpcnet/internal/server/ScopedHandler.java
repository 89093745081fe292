package io.rpcnet.internal.server;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcContext;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.call.WrappedFailures;
import io.rpcnet.internal.server.route.ServiceMethod;

/**
 * Invokes a blocking handler, and serializes its result or error, within a
 * {@link HandlerScope}.
 */
final class ScopedHandler {

	private ScopedHandler() {
	}

	/**
	 * Invoke the handler of a call.
	 * @return its result, which is {@link Encoded} unless other code still needs the
	 * value. Such a value is serialized again later, when its lazy parts have been loaded
	 */
	@SuppressWarnings("try")
	static @Nullable Object invoke(ServerCall call, @Nullable Object[] arguments, HandlerScope scope) {
		try (RpcContext.Scope open = scope.open()) {
			Object result = invokeHandler(call.serviceMethod(), arguments);
			Object value = valueOf(result);
			ValueCodec codec = call.codec().result();
			if (value == null || codec == null || value instanceof ByteBuf || call.isOneWay() || call.isAbandoned()) {
				return result;
			}
			ByteBuf data = call.encodeValue(codec, value);
			if (value == result && !call.isIntercepted() && !data.isDirect() && !data.alloc().isDirectBufferPooled()) {
				return new Encoded(data);
			}
			data.release();
			return result;
		}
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
