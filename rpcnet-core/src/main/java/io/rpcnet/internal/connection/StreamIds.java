package io.rpcnet.internal.connection;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.function.IntSupplier;

import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.call.UserCodeErrors;

/**
 * Takes stream ids from rsocket-java's requester, so that
 * {@code RequestResponseRequester} and rsocket-java never use the same one. If several
 * threads open streams, a higher id may be sent first, as rsocket-java itself may do.
 *
 * @param requester the requester of rsocket-java
 * @see "RSocket protocol 1.0, Stream Identifiers"
 */
record StreamIds(RSocket requester) implements IntSupplier {

	private static final Logger logger = LoggerFactory.getLogger(StreamIds.class);

	private static final String REQUESTER = "io.rsocket.core.RSocketRequester";

	/** Returns the next id, or throws the error that closed the connection. */
	private static final @Nullable MethodHandle NEXT = find();

	private static @Nullable MethodHandle find() {
		try {
			Method method = method();
			return (method != null)
					? MethodHandles.lookup().unreflect(method).asType(MethodType.methodType(int.class, RSocket.class))
					: null;
		}
		catch (IllegalAccessException ex) {
			throw new IllegalStateException("Cannot access getNextStreamId() of rsocket-java", ex);
		}
	}

	/**
	 * Return the method that returns the next stream id, a public method of a
	 * package-private class. Null if this version of rsocket-java does not have it:
	 * rsocket-java then sends all requests itself.
	 */
	static @Nullable Method method() {
		try {
			Method method = Class.forName(REQUESTER, false, RSocket.class.getClassLoader())
				.getMethod("getNextStreamId");
			method.setAccessible(true);
			return method;
		}
		catch (ReflectiveOperationException | RuntimeException ex) {
			logger.debug("Cannot access the stream ids of rsocket-java, so all requests are sent through rsocket-java",
					ex);
			return null;
		}
	}

	/**
	 * Return the stream ids of a requester, or null if they are not accessible.
	 */
	static @Nullable StreamIds of(RSocket requester) {
		return (NEXT != null && requester.getClass().getName().equals(REQUESTER)) ? new StreamIds(requester) : null;
	}

	@Override
	public int getAsInt() {
		try {
			return (int) Objects.requireNonNull(NEXT).invokeExact(this.requester);
		}
		catch (Throwable ex) {
			throw UserCodeErrors.propagate(ex);
		}
	}

}
