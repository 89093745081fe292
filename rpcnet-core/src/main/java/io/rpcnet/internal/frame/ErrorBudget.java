package io.rpcnet.internal.frame;

import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

/**
 * Counts the errors of a peer: some are tolerated, but not an endless series.
 */
final class ErrorBudget {

	/**
	 * No correct peer comes near this, and each of these frames costs less than a
	 * request.
	 */
	static final int MOST_UNEXPECTED = 1000;

	private static final long WINDOW = TimeUnit.MINUTES.toNanos(1);

	private long since = System.nanoTime() - WINDOW;

	private int unexpected;

	/**
	 * Count a frame that makes no sense on its stream.
	 * @return why the connection must be closed, or null if it may stay open
	 */
	@Nullable String addUnexpected() {
		renew();
		this.unexpected++;
		return (this.unexpected > MOST_UNEXPECTED)
				? "it keeps sending unexpected frames, %d within a minute".formatted(this.unexpected) : null;
	}

	private void renew() {
		long now = System.nanoTime();
		if (now - this.since > WINDOW) {
			this.since = now;
			this.unexpected = 0;
		}
	}

}
