package io.rpcnet.internal.security.introspection;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.net.Backoff;

/**
 * A circuit breaker that allows only probes while the issuer fails. It counts tokens, not
 * failures, because a single token may be what makes the issuer fail. Times are in
 * milliseconds since 1970. Not thread-safe.
 */
final class IssuerBackoff {

	/** So many that an issuer which fails only at times is still asked. */
	private static final int MAX_FAILED = 10;

	private static final int MAX_THROTTLED = 2;

	private static final Duration FIRST_PAUSE = Duration.ofSeconds(2);

	/** Shorter than the pause of a token, so that no token can take all probes. */
	private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

	/** The hashes of the tokens that have failed since the last response. */
	private final Set<ByteBuffer> failed = new HashSet<>();

	/** Null unless only probes are allowed. */
	private @Nullable Backoff pauses;

	private long nextProbe;

	/** Return whether no introspection may start. */
	boolean isPaused(long now) {
		// The clock may have been set back
		return this.pauses != null && now < this.nextProbe && this.nextProbe - now <= LONGEST_PAUSE.toMillis();
	}

	/** Record that an introspection starts, which may be the probe. */
	void started(long now) {
		if (this.pauses != null) {
			this.nextProbe = now + this.pauses.nextMillis();
		}
	}

	/** Record that the issuer has accepted or rejected a token. */
	void responded() {
		this.failed.clear();
		this.pauses = null;
	}

	/**
	 * Record that the issuer has failed.
	 * @param throttled whether it has asked for fewer requests
	 */
	void failed(ByteBuffer hash, boolean throttled, long now) {
		if (this.pauses == null) {
			this.failed.add(hash);
			if (this.failed.size() >= (throttled ? MAX_THROTTLED : MAX_FAILED)) {
				this.pauses = new Backoff(FIRST_PAUSE, LONGEST_PAUSE);
				started(now);
			}
		}
	}

}
