package io.rpcnet.internal.wire;

import java.util.concurrent.atomic.AtomicReference;

import io.rsocket.exceptions.CustomRSocketException;
import org.jspecify.annotations.Nullable;

/**
 * An ERROR frame of one stream. An overloaded node rejects many calls, so the data is
 * parsed once, and there is no stack trace, which would only show the event loop.
 */
@SuppressWarnings("serial")
final class ErrorFrameException extends CustomRSocketException {

	private final transient AtomicReference<@Nullable RemoteFailure> parsed = new AtomicReference<>();

	ErrorFrameException(int errorCode, String data) {
		super(errorCode, data);
	}

	RemoteFailure failure() {
		RemoteFailure known = this.parsed.get();
		if (known == null) {
			known = RemoteFailure.read(this);
			this.parsed.set(known);
		}
		return known;
	}

	@Override
	public Throwable fillInStackTrace() {
		return this;
	}

}
