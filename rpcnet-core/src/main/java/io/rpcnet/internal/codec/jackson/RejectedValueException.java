package io.rpcnet.internal.codec.jackson;

import tools.jackson.core.JsonParser;
import tools.jackson.databind.exc.MismatchedInputException;

/**
 * A well-formed value that the receiver does not accept. Unlike the messages of Jackson,
 * its message is meant for the sender.
 */
public final class RejectedValueException extends MismatchedInputException {

	private static final long serialVersionUID = 1L;

	RejectedValueException(String reason, Class<?> type) {
		super((JsonParser) null, reason, type);
	}

}
