package io.rpcnet.internal.connection;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

import io.rsocket.Payload;
import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.frame.ItemReceivers;

/**
 * The request-stream calls of rsocket-java's requester. An item that is passed to a call
 * takes the same steps as one that rsocket-java has decoded from a frame, including the
 * check that it was requested.
 *
 * @param requester the requester of rsocket-java
 */
record RequestedStreams(RSocket requester) implements ItemReceivers {

	private static final Logger logger = LoggerFactory.getLogger(RequestedStreams.class);

	/** A constant, so that the compiler inlines the method handles. */
	private static final @Nullable Access ACCESS = Access.find(RSocket.class.getClassLoader());

	/**
	 * Return the streams of a requester. If they are not accessible, rsocket-java decodes
	 * all items itself.
	 */
	static ItemReceivers of(RSocket requester) {
		return (ACCESS != null && ACCESS.get().getDeclaringClass().isInstance(requester))
				? new RequestedStreams(requester) : NONE;
	}

	/**
	 * Return the methods that are called by reflection.
	 */
	static List<Method> methods() {
		return (ACCESS != null) ? List.of(ACCESS.get(), ACCESS.handlePayload()) : List.of();
	}

	@Override
	public @Nullable Consumer<Payload> find(int streamId) {
		Access access = Objects.requireNonNull(ACCESS);
		try {
			Object call = (Object) access.getHandle().invokeExact(this.requester, streamId);
			return access.stream().isInstance(call) ? (item) -> deliver(call, item) : null;
		}
		catch (Throwable ex) {
			throw UserCodeErrors.propagate(ex);
		}
	}

	private static void deliver(Object call, Payload item) {
		try {
			Objects.requireNonNull(ACCESS).handlePayloadHandle().invokeExact(call, item);
		}
		catch (Throwable ex) {
			throw UserCodeErrors.propagate(ex);
		}
	}

	/**
	 * Two public methods of package-private classes.
	 *
	 * @param stream the class of request-stream calls
	 * @param get returns the open call of a requester that has a stream id, or null
	 * @param getHandle invokes {@code get}
	 * @param handlePayload passes an item to a request-stream call
	 * @param handlePayloadHandle invokes {@code handlePayload}
	 */
	record Access(Class<?> stream, Method get, MethodHandle getHandle, Method handlePayload,
			MethodHandle handlePayloadHandle) {

		/**
		 * Find the methods, or return null if this version of rsocket-java lacks one.
		 */
		static @Nullable Access find(@Nullable ClassLoader loader) {
			try {
				Class<?> calls = Class.forName("io.rsocket.core.RequesterResponderSupport", false, loader);
				Class<?> stream = Class.forName("io.rsocket.core.RequestStreamRequesterFlux", false, loader);
				Method get = calls.getMethod("get", int.class);
				Method handlePayload = stream.getMethod("handlePayload", Payload.class);
				return new Access(stream, get,
						handle(get, MethodType.methodType(Object.class, RSocket.class, int.class)), handlePayload,
						handle(handlePayload, MethodType.methodType(void.class, Object.class, Payload.class)));
			}
			catch (ReflectiveOperationException | RuntimeException ex) {
				logger.debug("Cannot access the streams of rsocket-java, so rsocket-java decodes all items", ex);
				return null;
			}
		}

		private static MethodHandle handle(Method method, MethodType type) throws IllegalAccessException {
			method.setAccessible(true);
			return MethodHandles.lookup().unreflect(method).asType(type);
		}

	}

}
