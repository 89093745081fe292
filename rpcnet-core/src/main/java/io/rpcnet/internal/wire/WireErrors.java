package io.rpcnet.internal.wire;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.rsocket.RSocketErrorException;
import io.rsocket.exceptions.ConnectionErrorException;
import io.rsocket.exceptions.Exceptions;
import io.rsocket.frame.ErrorFrameCodec;
import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

import io.rpcnet.InternalRpcException;
import io.rpcnet.InternalRpcException.EncodedDetails;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

/**
 * Converts failures to ERROR frames and back. The status is the error code of the frame,
 * and the other fields are JSON in its data, which {@link RemoteFailure} reads.
 */
public final class WireErrors {

	/**
	 * The most characters of a message that are sent. ERROR frames cannot be fragmented.
	 * Even if JSON needs six bytes for each character, the frame fits into the 128 KiB
	 * that every node accepts, together with the details.
	 */
	public static final int MAX_MESSAGE_LENGTH = 16 * 1024;

	private static final String DROPPED_RESPONSE = "rpcnet/dropped_response";

	private static final int MAX_NAME_LENGTH = 256;

	private static final String SHORTENED = "... (shortened from %d characters)";

	// Details pass through a tree, which must keep every digit
	private static final JsonMapper json = JsonMapper.builder()
		.enable(JsonNodeFeature.USE_BIG_DECIMAL_FOR_FLOATS)
		.disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
		.build();

	/**
	 * Matches rsocket-java's message for a request that failed with a reserved error
	 * code. rsocket-java throws no {@link RSocketErrorException} for these.
	 */
	private static final Pattern RESERVED = Pattern
		.compile("Invalid Error frame in Stream ID \\d+: (0x\\p{XDigit}{8}) '(.*)'", Pattern.DOTALL);

	private static final String LOST = "The connection was lost before the response arrived: the call may have been executed.";

	private static final String LOST_IN_SILENCE = LOST
			+ " The calling node closed it, because the called node had sent nothing for the time in "
			+ "'rpcnet.client.keepalive-max-lifetime'. Raise that property to wait longer, such as at a breakpoint.";

	/** How rsocket-java's failure after its keepalive timeout starts. It has no type. */
	private static final String SILENCE = "No keep-alive acks for ";

	private WireErrors() {
	}

	/**
	 * Return the failure to send to the caller. An {@link RpcException} is sent as it is.
	 * The details of any other exception stay on the server.
	 * @param failure the handler's failure
	 * @param requestId the request id, or null if it is not known
	 * @return the failure to send
	 */
	public static RpcException disclose(Throwable failure, @Nullable String requestId) {
		if (failure instanceof RpcException known) {
			return known;
		}
		if (failure instanceof RejectedExecutionException) {
			return new RpcException(RpcStatus.RESOURCE_EXHAUSTED,
					"The server has no thread left for this call, or for a task of its handler. "
							+ "Try again later if the call is safe to retry.",
					RpcStatus.RESOURCE_EXHAUSTED.type(), true, null, failure);
		}
		return new RpcException(RpcStatus.INTERNAL,
				"The handler failed: look for the request id%s in the log of the server."
					.formatted((requestId != null) ? " '" + requestId + "'" : ""),
				failure);
	}

	/**
	 * Encode the failure of a request.
	 * @param failure the failure
	 * @param requestId the request id, or null if it is not known
	 * @return the exception that RSocket sends as an ERROR frame
	 */
	public static RSocketErrorException encode(RpcException failure, @Nullable String requestId) {
		return encode(failure, requestId, null, FailureOrigin.UNKNOWN);
	}

	/**
	 * Encode the failure of a request with its details.
	 * @param details the details as JSON, or null for none
	 * @param origin where the call has failed
	 * @return the exception that RSocket sends as an ERROR frame
	 */
	public static RSocketErrorException encode(RpcException failure, @Nullable String requestId,
			@Nullable String details, FailureOrigin origin) {
		ObjectNode data = origin.writeTo(tree(failure, requestId));
		if (details != null) {
			data.putRawValue("details", new RawValue(details));
		}
		return new ErrorFrameException(failure.status().errorCode(), data.toString());
	}

	/** Return the failure that an ERROR frame of a stream reports. */
	public static Throwable read(int streamId, ByteBuf frame) {
		int code = ErrorFrameCodec.errorCode(frame);
		return (code >= ErrorFrameCodec.MIN_USER_ALLOWED_ERROR_CODE)
				? new ErrorFrameException(code, ErrorFrameCodec.dataUtf8(frame)) : Exceptions.from(streamId, frame);
	}

	/**
	 * Encode the data of an ERROR frame.
	 * @param failure the failure
	 * @param requestId the request id, or null if there is none
	 * @return the data as JSON
	 */
	public static String data(RpcException failure, @Nullable String requestId) {
		return tree(failure, requestId).toString();
	}

	private static ObjectNode tree(RpcException failure, @Nullable String requestId) {
		ObjectNode node = json.createObjectNode();
		String id = (failure.requestId() != null) ? failure.requestId() : requestId;
		node.put("status", failure.status().name());
		node.put("message", shorten(failure.getMessage(), MAX_MESSAGE_LENGTH));
		node.put("requestId", shorten(id, MAX_NAME_LENGTH));
		node.put("type", shorten(failure.type(), MAX_NAME_LENGTH));
		if (!(failure instanceof InterruptedCallException)) {
			node.put("retryable", failure.isRetryable());
		}
		if (failure.retryAfter() != null) {
			node.put("retryAfterMillis", failure.retryAfter().toMillis());
		}
		if (failure instanceof NotExecutedException) {
			node.put("executed", false);
		}
		if (failure.isBusinessError()) {
			node.put("business", true);
		}
		// With another status, the application has replaced the failure
		String limit = (failure.status() == RpcStatus.RESOURCE_EXHAUSTED || failure.status() == RpcStatus.ABORTED)
				? LimitException.find(failure) : "";
		if (!limit.isEmpty()) {
			node.put("limit", shorten(limit, MAX_NAME_LENGTH));
		}
		return node;
	}

	private static @Nullable String shorten(@Nullable String text, int limit) {
		if (text == null || text.length() <= limit) {
			return text;
		}
		String notice = String.format(Locale.ROOT, SHORTENED, text.length());
		int end = limit - notice.length();
		return text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end) + notice;
	}

	/**
	 * Shorten the data of an ERROR frame that this class has not encoded, such as one
	 * that a director passes on.
	 * @param data the data, as JSON or as plain text
	 * @return the data with a shortened message, and with the fields that decide about a
	 * retry
	 */
	public static String shorten(String data) {
		ObjectNode received = parse(data);
		ObjectNode shortened = json.createObjectNode()
			.put("message", shorten(received.path("message").asString(data), MAX_MESSAGE_LENGTH));
		for (String name : List.of("status", "requestId", "type", "retryable", "retryAfterMillis", "executed",
				"started", "nested", "forwarded", "business", "limit", "details")) {
			JsonNode value = received.get(name);
			int limit = name.equals("details") ? MAX_MESSAGE_LENGTH : MAX_NAME_LENGTH;
			if (value != null && ByteBufUtil.utf8Bytes(value.toString()) <= limit) {
				shortened.set(name, value);
			}
		}
		return shortened.toString();
	}

	/**
	 * Return the failure of a forwarded call, as its caller would get it without a node
	 * between. An ERROR frame of the called node is passed on, but not that the call was
	 * rejected by a full node.
	 * @param failure the failure of the call
	 * @param requestId the request id
	 * @return the exception that RSocket sends as an ERROR frame
	 */
	public static RSocketErrorException forward(Throwable failure, String requestId) {
		Throwable first = (failure instanceof RpcException && failure.getCause() != null) ? failure.getCause()
				: failure;
		RemoteFailure received = RemoteFailure.of(first);
		if (received.kind() == RemoteFailure.Kind.LOST) {
			return encode(new InterruptedCallException(lost(first), null), requestId);
		}
		if (first instanceof RSocketErrorException error) {
			return received.hasStatus(RpcStatus.RESOURCE_EXHAUSTED) ? withoutExecuted(error) : error;
		}
		if (first instanceof NotExecutedException rejected) {
			return encode(rejected, requestId);
		}
		RpcException known = disclose(failure, requestId);
		if (known.status() != RpcStatus.UNAVAILABLE && known.status() != RpcStatus.UNIMPLEMENTED) {
			return encode(known, requestId);
		}
		// No node has the contract, and this one has already waited for a while
		RpcException unforwarded = new RpcException(RpcStatus.UNAVAILABLE, String.valueOf(known.getMessage()),
				RpcStatus.UNAVAILABLE.type(), true, requestId, null);
		return new ErrorFrameException(RpcStatus.UNAVAILABLE.errorCode(),
				tree(unforwarded, requestId).put("forwarded", false).toString());
	}

	// This node has tried other nodes. If its callers tried other directors, they would
	// multiply the calls just when the workers are at capacity
	private static RSocketErrorException withoutExecuted(RSocketErrorException full) {
		ObjectNode data = parse(full.getMessage());
		return (data.remove("executed") != null)
				? new ErrorFrameException(full.errorCode(), FailureOrigin.BEFORE_HANDLER.writeTo(data).toString())
				: full;
	}

	/**
	 * Convert the failure of a call that was sent, without its details.
	 * @param failure the failure from RSocket
	 * @param requestId the request id
	 * @param idempotent whether the call may be retried
	 * @return the exception for the caller
	 */
	public static RpcException decode(Throwable failure, String requestId, boolean idempotent) {
		return decode(failure, requestId, idempotent, null, (type) -> false);
	}

	/**
	 * Convert the failure of a call that was sent.
	 * @param details wraps the JSON of the details, or null to ignore them
	 * @param rebuilt selects the types of the business errors that the caller rebuilds.
	 * Their failures have no stack trace, which would only show the event loop
	 * @return the exception for the caller
	 */
	public static RpcException decode(Throwable failure, String requestId, boolean idempotent,
			@Nullable Function<String, @Nullable EncodedDetails> details, Predicate<String> rebuilt) {
		if (failure instanceof RpcException known) {
			return (known.requestId() != null) ? known : withId(known, requestId);
		}
		RemoteFailure received = RemoteFailure.of(failure);
		if (received.kind() == RemoteFailure.Kind.LOST) {
			return new RpcException(RpcStatus.ABORTED, lost(failure), RpcStatus.ABORTED.type(), idempotent, requestId,
					failure);
		}
		if (received.kind() == RemoteFailure.Kind.RESPONSE) {
			return decodeFrame(received, requestId, idempotent, details, rebuilt);
		}
		return new RpcException(RpcStatus.INTERNAL, unforeseen(failure), RpcStatus.INTERNAL.type(), false, requestId,
				failure);
	}

	/**
	 * Create the failure of a call that was executed, but for whose response a node has
	 * no memory now. Its caller may retry it only if it is idempotent.
	 */
	public static RpcException droppedResponse(String message) {
		return new RpcException(RpcStatus.RESOURCE_EXHAUSTED, message, DROPPED_RESPONSE, true, null, null);
	}

	/** Return the failure of a connection whose server has sent nothing for too long. */
	public static RSocketErrorException silence(Duration maxLifetime) {
		return new ConnectionErrorException(SILENCE + maxLifetime.toMillis() + " ms");
	}

	/** Return whether a connection was closed because its server had sent nothing. */
	public static boolean isSilence(Throwable failure) {
		return failure instanceof ConnectionErrorException && String.valueOf(failure.getMessage()).startsWith(SILENCE);
	}

	private static String lost(Throwable failure) {
		return isSilence(failure) ? LOST_IN_SILENCE : LOST;
	}

	private static String unforeseen(Throwable failure) {
		Matcher reserved = RESERVED.matcher(String.valueOf(failure.getMessage()));
		return (failure instanceof IllegalArgumentException && reserved.matches())
				? "%s (sent with the error code %s, which RSocket reserves: use one from 0x301 to 0xFFFFFFFE)"
					.formatted(reserved.group(2), reserved.group(1))
				: "The call failed: " + failure;
	}

	private static RpcException withId(RpcException failure, String requestId) {
		return InternalRpcException.copyDetails(failure,
				new RpcException(failure.status(), String.valueOf(failure.getMessage()), failure.type(),
						failure.isRetryable(), requestId, failure.retryAfter(), failure));
	}

	private static RpcException decodeFrame(RemoteFailure frame, String requestId, boolean idempotent,
			@Nullable Function<String, @Nullable EncodedDetails> details, Predicate<String> rebuilt) {
		boolean retryable = (frame.retryable() != null) ? frame.retryable()
				: frame.isInterrupted() ? idempotent : frame.status().isRetryable();
		Object data = (details != null && frame.details() != null) ? details.apply(frame.details()) : null;
		return InternalRpcException.create(frame.status(), frame.message(), frame.type(),
				retryable && (idempotent || !frame.type().equals(DROPPED_RESPONSE)),
				Objects.requireNonNullElse(frame.requestId(), requestId), frame.retryAfter(), frame.cause(), data,
				frame.business(), !frame.business() || !rebuilt.test(frame.type()));
	}

	/**
	 * Split the details of a business error.
	 * @param details a JSON object
	 * @return the JSON of each field
	 * @throws IllegalArgumentException if the details are not an object
	 */
	public static Map<String, String> fields(String details) {
		JsonNode object = json.readTree(details);
		Assert.isTrue(object.isObject(), "The details are not a JSON object");
		return object.propertyStream()
			.collect(Collectors.toMap(Map.Entry::getKey, (field) -> field.getValue().toString()));
	}

	static ObjectNode parse(@Nullable String data) {
		try {
			JsonNode node = json.readTree((data != null) ? data : "");
			return (node instanceof ObjectNode object) ? object : json.createObjectNode();
		}
		catch (JacksonException | NumberFormatException ex) {
			// Other RSocket servers send plain text
			return json.createObjectNode();
		}
	}

}
