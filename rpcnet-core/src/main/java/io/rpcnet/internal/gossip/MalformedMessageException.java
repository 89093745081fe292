package io.rpcnet.internal.gossip;

import java.io.IOException;

import org.jspecify.annotations.Nullable;

/**
 * Thrown for bytes that no member of the cluster sends.
 */
public final class MalformedMessageException extends IOException {

	MalformedMessageException(String message) {
		this(message, null);
	}

	MalformedMessageException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

}
