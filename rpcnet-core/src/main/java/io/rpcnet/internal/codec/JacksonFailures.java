package io.rpcnet.internal.codec;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.springframework.util.ClassUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.exc.InvalidNullException;
import tools.jackson.databind.exc.InvalidTypeIdException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.ValueInstantiationException;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.codec.jackson.FileTypes;
import io.rpcnet.internal.codec.jackson.JacksonMappers;
import io.rpcnet.internal.codec.jackson.RejectedValueException;
import io.rpcnet.internal.codec.stream.CborTags;
import io.rpcnet.internal.log.Causes;
import io.rpcnet.internal.wire.LimitException;

/**
 * Turns exceptions of Jackson into {@link RpcException}s. Their messages reach logs and
 * the other side, so they quote nothing of the payload but an unknown enum constant.
 *
 * @param mimeType the MIME type of the format
 * @param type the name of the payload's type
 */
record JacksonFailures(String mimeType, String type) {

	private static final int LONGEST_PATH = 10;

	// Jackson has no exception types for these three cases
	private static final String NO_CONSTRUCTOR = "Cannot construct instance";

	private static final String TOO_DEEP = "nesting depth";

	static final String NO_KEY_DESERIALIZER = "Key deserializer";

	RpcException empty() {
		return new RpcException(RpcStatus.INVALID_ARGUMENT,
				"The payload is empty, but a %s in %s was expected.".formatted(this.type, this.mimeType));
	}

	/**
	 * Return the failure of a value that cannot be encoded.
	 * @param request whether the value is an argument or an item of the caller
	 */
	RpcException unwritable(JacksonException cause, boolean request) {
		if (Causes.include(cause, FileTypes.TooLargeException.class)) {
			return new UnwritableValueException(new RpcException(RpcStatus.RESOURCE_EXHAUSTED,
					"The files in a value of type %s exceed the payload limit: send them as a stream of bytes, or raise 'rpcnet.server.max-payload-size' and 'rpcnet.client.max-payload-size' on both sides."
						.formatted(this.type),
					new LimitException(request ? LimitException.REQUEST_SIZE : LimitException.RESPONSE_SIZE)));
		}
		if (isTooDeep(cause)) {
			return new UnwritableValueException(
					tooDeep(request ? RpcStatus.INVALID_ARGUMENT : RpcStatus.INTERNAL, cause));
		}
		// Other messages, such as that of a getter, may quote the value
		boolean quotesNothing = cause instanceof InvalidDefinitionException
				|| cause instanceof StreamConstraintsException;
		return new UnwritableValueException(
				new RpcException(
						RpcStatus.INTERNAL, "A value of type %s cannot be written as %s%s%s".formatted(this.type,
								this.mimeType, where(cause), quotesNothing ? ": " + cause.getOriginalMessage() : "."),
						cause));
	}

	RpcException unreadable(JacksonCodec codec, RuntimeException cause) {
		if (isTooDeep(cause)) {
			return tooDeep(RpcStatus.INVALID_ARGUMENT, cause);
		}
		String obstacle = isUnmakeable(cause) ? codec.obstacle(true) : null;
		if (obstacle != null) {
			return new RpcException(RpcStatus.INTERNAL, obstacle, cause);
		}
		return new RpcException(RpcStatus.INVALID_ARGUMENT, "The payload is not a valid %s in %s%s%s."
			.formatted(this.type, this.mimeType, where(cause), reason(cause)), cause);
	}

	// If there is a constructor for another kind of payload, Jackson blames the payload
	private static boolean isUnmakeable(RuntimeException cause) {
		return cause instanceof InvalidDefinitionException || (cause instanceof MismatchedInputException mismatch
				&& mismatch.getOriginalMessage().startsWith(NO_CONSTRUCTOR));
	}

	// Jackson's own message quotes the payload
	private static String reason(RuntimeException cause) {
		if (cause instanceof RejectedValueException rejected) {
			return ": " + rejected.getOriginalMessage();
		}
		if (cause instanceof InvalidNullException value && value.getPropertyName() != null) {
			String name = value.getPropertyName().getSimpleName();
			boolean element = !value.getPath().isEmpty()
					&& !name.equals(step(value.getPath().get(value.getPath().size() - 1)));
			return (element ? ": '%s' contains null" : ": '%s' is missing or null").formatted(name);
		}
		if (cause instanceof CborTags.UnsupportedTagException tag) {
			return ": " + tag.getOriginalMessage();
		}
		if (cause instanceof InvalidTypeIdException) {
			return ": its type name is missing or unknown";
		}
		if (cause instanceof ValueInstantiationException && cause.getCause() != null) {
			return ": its constructor threw %s".formatted(ClassUtils.getShortName(cause.getCause().getClass()));
		}
		if (cause instanceof InvalidFormatException format) {
			boolean empty = format.getValue() instanceof String text && text.isBlank();
			return ": %s is not a valid %s".formatted(empty ? "an empty string" : "the value",
					ClassUtils.getShortName(format.getTargetType()));
		}
		return (cause instanceof MismatchedInputException mismatch && mismatch.getTargetType() != null)
				? ": expected a value of type %s".formatted(ClassUtils.getShortName(mismatch.getTargetType())) : "";
	}

	private static boolean isTooDeep(RuntimeException cause) {
		return cause instanceof StreamConstraintsException limit && limit.getOriginalMessage().contains(TOO_DEEP);
	}

	private RpcException tooDeep(RpcStatus status, RuntimeException cause) {
		return new RpcException(status, "The maximum nesting depth is %d, but this %s in %s is deeper%s."
			.formatted(JacksonMappers.MAX_DEPTH, this.type, this.mimeType, where(cause)), cause);
	}

	private static String where(RuntimeException cause) {
		List<JacksonException.Reference> path = (cause instanceof JacksonException known) ? known.getPath() : List.of();
		int omitted = Math.max(0, path.size() - LONGEST_PATH);
		return path.isEmpty() ? ""
				: path.stream()
					.skip(omitted)
					.map(JacksonFailures::step)
					.collect(Collectors.joining(".", (omitted > 0) ? " at '…" : " at '", "'"));
	}

	private static String step(JacksonException.Reference reference) {
		if (reference.getPropertyName() == null) {
			return Integer.toString(reference.getIndex());
		}
		// The keys of a map are part of the payload
		return (reference.from() instanceof Map) ? "*" : reference.getPropertyName();
	}

}
