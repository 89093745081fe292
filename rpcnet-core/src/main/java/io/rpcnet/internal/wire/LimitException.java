package io.rpcnet.internal.wire;

import io.rsocket.RSocketErrorException;
import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcException;
import io.rpcnet.internal.log.Causes;

/**
 * The cause of a failure that identifies the limit that this node has reached. As a
 * cause, it survives when an interceptor copies the failure. An ERROR frame has its
 * property in the field {@code limit}.
 */
public final class LimitException extends RuntimeException {

	/** The limit of a request's size. */
	public static final String REQUEST_SIZE = "rpcnet.server.max-payload-size";

	/** The limit of a response's size. */
	public static final String RESPONSE_SIZE = "rpcnet.client.max-payload-size";

	/** The limit of a stream's duration during a drain. */
	public static final String STREAM_DRAIN = "rpcnet.lifecycle.stream-drain-timeout";

	private static final long serialVersionUID = 1;

	private final String property;

	public LimitException(String property) {
		super(property, null, false, false);
		this.property = property;
	}

	/**
	 * Return the property of the limit that has caused a failure, on this node or on
	 * another one.
	 * @return the property, or an empty string
	 */
	public static String find(@Nullable Throwable failure) {
		LimitException own = Causes.find(failure, LimitException.class);
		if (own != null) {
			return own.property;
		}
		RSocketErrorException frame = Causes.find(failure, RSocketErrorException.class);
		return (frame != null) ? RemoteFailure.of(frame).limit() : "";
	}

	/** Return whether a call exceeds a limit by itself, so that a retry cannot help. */
	public static boolean exceeds(RpcException failure, String property) {
		return !failure.isRetryable() && find(failure).equals(property);
	}

}
