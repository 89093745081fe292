package io.rpcnet.internal.security.introspection;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.security.TokenFailures;

/**
 * Keeps the hashes of tokens whose introspection has failed, so that a client that
 * retries neither reaches the issuer nor uses up the limit. An outage is also kept per
 * token, because one token may be its cause. Thread-safe.
 */
final class FailedTokens {

	private static final int MAX_SIZE = 10_000;

	private static final long REJECTION_MILLIS = 10_000;

	private static final long OUTAGE_MILLIS = 1000;

	/** The oldest first. */
	private final Map<ByteBuffer, Failure> failures = new LinkedHashMap<>();

	synchronized void add(ByteBuffer hash, RpcException failure, long now) {
		long until = now + (TokenFailures.rejectsToken(failure) ? REJECTION_MILLIS : OUTAGE_MILLIS);
		this.failures.remove(hash);
		this.failures.put(hash, new Failure(failure.status(), String.valueOf(failure.getMessage()), until));
		if (this.failures.size() > MAX_SIZE) {
			this.failures.remove(this.failures.keySet().iterator().next());
		}
	}

	/** Return the recent failure of a token, or null if it has none. */
	synchronized @Nullable RpcException find(ByteBuffer hash, long now) {
		Failure found = this.failures.get(hash);
		return (found != null && now < found.until()) ? new RpcException(found.status(), found.message()) : null;
	}

	private record Failure(RpcStatus status, String message, long until) {

	}

}
