package io.rpcnet.internal.wire;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

import io.rsocket.exceptions.CustomRSocketException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * An ERROR frame of one stream. An overloaded node rejects many calls, so the data is
 * parsed once, and there is no stack trace, which would only show the event loop.
 */
@SuppressWarnings("serial")
final class ErrorFrameException extends CustomRSocketException {

	private final transient AtomicReference<@Nullable JsonNode> parsed = new AtomicReference<>();

	ErrorFrameException(int errorCode, String data) {
		super(errorCode, data);
	}

	/** Return the data as JSON, which the caller must not change. */
	JsonNode data(Function<@Nullable String, ? extends JsonNode> parser) {
		JsonNode known = this.parsed.get();
		if (known == null) {
			known = parser.apply(getMessage());
			this.parsed.set(known);
		}
		return known;
	}

	@Override
	public Throwable fillInStackTrace() {
		return this;
	}

}
