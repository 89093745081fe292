package io.rpcnet.internal.cli.schema;

import io.rpcnet.internal.cli.json.Json;

/**
 * Input that cannot be read, or that would not reach the service as it was typed. The
 * message states the cause and the fix.
 */
public final class InvalidValueException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	public InvalidValueException(String message) {
		super(message);
	}

	/**
	 * Report a value of the wrong type.
	 * @param path the name of the value in messages
	 */
	public static InvalidValueException mismatch(Json value, Schema type, String path) {
		return new InvalidValueException(Messages.mismatch(value, type, path));
	}

	/**
	 * Add how to send malformed JSON as a string.
	 */
	public InvalidValueException withQuotingHint(String text) {
		return new InvalidValueException("%s; to send it as text, write it as a JSON string: %s".formatted(getMessage(),
				Messages.shorten(Json.of(text).toString())));
	}

	public static InvalidValueException givenTwice(String path) {
		return new InvalidValueException(path + " is given more than once");
	}

}
