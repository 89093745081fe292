package io.rpcnet.internal.wire;

import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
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
 * and the other fields are JSON in its data.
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

	/** The statuses of calls that a node may reject without executing them. */
	private static final Set<RpcStatus> REJECTIONS = EnumSet.of(RpcStatus.UNAVAILABLE, RpcStatus.UNIMPLEMENTED,
			RpcStatus.RESOURCE_EXHAUSTED);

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

	/** Return where a call has failed, given the failure from RSocket. */
	public static FailureOrigin origin(Throwable failure) {
		if (failure instanceof RSocketErrorException) {
			return FailureOrigin.of(data(failure));
		}
		return (failure instanceof NotExecutedException) ? FailureOrigin.REJECTION : FailureOrigin.UNKNOWN;
	}

	/**
	 * Return whether the server rejected a call without executing it.
	 * @param failure the failure from RSocket
	 * @return whether the call may be sent to another node, even if it is not idempotent
	 */
	public static boolean isRejectedUnexecuted(Throwable failure) {
		return failure instanceof RSocketErrorException error
				&& REJECTIONS.contains(RpcStatus.ofErrorCode(error.errorCode()))
				&& !data(error).path("executed").asBoolean(true);
	}

	/**
	 * Return whether the server responded with a status.
	 * @param failure the failure from RSocket, or of this side
	 * @return false for failures of this side
	 */
	public static boolean hasStatus(Throwable failure, RpcStatus status) {
		return failure instanceof RSocketErrorException error && error.errorCode() == status.errorCode();
	}

	/**
	 * Return whether a region rejected a call because it has no worker for it.
	 * @param failure the failure from RSocket, or of this side
	 * @return whether no director of the region will execute the call
	 */
	public static boolean isWithoutWorker(Throwable failure) {
		return NotExecutedException.NO_WORKER.equals(type(failure));
	}

	/**
	 * Return whether a director has waited for a worker in vain.
	 * @param failure the failure from RSocket
	 * @return whether the call may be sent to a director that has other workers
	 */
	public static boolean isNotForwarded(Throwable failure) {
		return hasStatus(failure, RpcStatus.UNAVAILABLE) && !data(failure).path("forwarded").asBoolean(true);
	}

	/**
	 * Return whether a node rejected a large request because it has no memory for it now.
	 * @param failure the failure from RSocket
	 * @return whether the node will probably take the request a little later
	 */
	public static boolean isWithoutMemory(Throwable failure) {
		return NotExecutedException.NO_MEMORY.equals(type(failure));
	}

	private static String type(Throwable failure) {
		return (failure instanceof RpcException known) ? known.type()
				: (failure instanceof RSocketErrorException error) ? data(error).path("type").asString("") : "";
	}

	/**
	 * Return whether a call was interrupted, so that it is unknown whether it was
	 * executed: the connection was lost, or the server stopped before it could respond.
	 * @param failure the failure from RSocket
	 * @return whether the call may be sent to another node if it is idempotent
	 */
	public static boolean isInterrupted(Throwable failure) {
		return isLoss(failure) || (failure instanceof RSocketErrorException error && isInterrupted(error, data(error)));
	}

	private static boolean isInterrupted(RSocketErrorException error, JsonNode data) {
		return error.errorCode() == RpcStatus.ABORTED.errorCode() && data.path("retryable").isMissingNode();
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
				"started", "nested", "forwarded", "business", "details")) {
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
		if (isLoss(first)) {
			return encode(new InterruptedCallException(lost(first), false), requestId);
		}
		if (first instanceof RSocketErrorException error) {
			return hasStatus(error, RpcStatus.RESOURCE_EXHAUSTED) ? withoutExecuted(error) : error;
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
		if (isLoss(failure)) {
			return new RpcException(RpcStatus.ABORTED, lost(failure), RpcStatus.ABORTED.type(), idempotent, requestId,
					failure);
		}
		if (failure instanceof RSocketErrorException error) {
			return decodeFrame(error, requestId, idempotent, details, rebuilt);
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

	private static boolean isLoss(Throwable failure) {
		// Codes below APPLICATION_ERROR are errors of the connection
		return failure instanceof ClosedChannelException || (failure instanceof RSocketErrorException error
				&& error.errorCode() > 0 && error.errorCode() < ErrorFrameCodec.APPLICATION_ERROR);
	}

	private static String unforeseen(Throwable failure) {
		Matcher reserved = RESERVED.matcher(String.valueOf(failure.getMessage()));
		return (failure instanceof IllegalArgumentException && reserved.matches())
				? "%s (sent with the error code %s, which RSocket reserves: use one from 0x301 to 0xFFFFFFFE)"
					.formatted(reserved.group(2), reserved.group(1))
				: "The call failed: " + failure;
	}

	/**
	 * Return the message of an ERROR frame.
	 * @param error the failure from RSocket
	 * @return the message, or the whole data if it is not JSON
	 */
	public static String message(RSocketErrorException error) {
		return message(data(error), error);
	}

	/**
	 * Return the details of an ERROR frame without decoding them.
	 * @param failure the failure from RSocket, or of this side
	 * @return the details as JSON, or null if there are none
	 */
	public static @Nullable String details(@Nullable Throwable failure) {
		JsonNode details = (failure instanceof RSocketErrorException) ? data(failure).get("details") : null;
		return (details != null && !details.isNull()) ? details.toString() : null;
	}

	private static RpcException withId(RpcException failure, String requestId) {
		return InternalRpcException.copyDetails(failure,
				new RpcException(failure.status(), String.valueOf(failure.getMessage()), failure.type(),
						failure.isRetryable(), requestId, failure.retryAfter(), failure));
	}

	private static RpcException decodeFrame(RSocketErrorException error, String requestId, boolean idempotent,
			@Nullable Function<String, @Nullable EncodedDetails> details, Predicate<String> rebuilt) {
		RpcStatus status = RpcStatus.ofErrorCode(error.errorCode());
		JsonNode node = data(error);
		boolean retryable = isInterrupted(error, node) ? idempotent : status.isRetryable();
		Object data = (details != null && node.hasNonNull("details")) ? details.apply(node.get("details").toString())
				: null;
		boolean business = node.path("business").asBoolean(false)
				&& (status == RpcStatus.INVALID_ARGUMENT || status == RpcStatus.NOT_FOUND);
		String type = node.path("type").asString(status.type());
		return InternalRpcException.create(status, message(node, error), type,
				node.path("retryable").asBoolean(retryable) && (idempotent || !type.equals(DROPPED_RESPONSE)),
				node.path("requestId").asString(requestId), retryAfter(node.path("retryAfterMillis")), error, data,
				business, !business || !rebuilt.test(type));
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

	private static @Nullable Duration retryAfter(JsonNode millis) {
		long value = millis.asLong(-1);
		return (value >= 0) ? Duration.ofMillis(value) : null;
	}

	private static String message(JsonNode data, RSocketErrorException error) {
		return data.path("message")
			.asString((error.getMessage() != null) ? error.getMessage() : "The peer gave no reason");
	}

	private static JsonNode data(Throwable failure) {
		return (failure instanceof ErrorFrameException frame) ? frame.data(WireErrors::parse)
				: parse(failure.getMessage());
	}

	private static ObjectNode parse(@Nullable String data) {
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
