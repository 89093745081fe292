package io.rpcnet.internal.log;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Logs a kind of warning at most once in ten seconds, so that a peer cannot fill the log.
 */
public final class WarningThrottle {

	/** The time between two warnings, in nanoseconds. */
	public static final long INTERVAL = Duration.ofSeconds(10).toNanos();

	private final Logger logger;

	private final AtomicLong next = new AtomicLong(System.nanoTime());

	private final AtomicLong suppressed = new AtomicLong();

	/**
	 * Create a throttle for one kind of warning.
	 * @param logger the logger to write to
	 */
	public WarningThrottle(Logger logger) {
		this.logger = logger;
	}

	/**
	 * Log a warning, or log it at debug level and count it if the last one is recent.
	 * @param message the message, with placeholders for subject and reason
	 * @param subject what it is about
	 * @param reason the reason
	 * @return false if the warning was suppressed
	 */
	public boolean warn(String message, Object subject, String reason) {
		return warn(message, subject, reason, null);
	}

	/**
	 * Log a warning in the same way, with a stack trace.
	 * @param cause the exception, or null for none
	 * @return false if the warning was suppressed
	 */
	public boolean warn(String message, Object subject, String reason, @Nullable Throwable cause) {
		long now = System.nanoTime();
		long due = this.next.get();
		if (now - due < 0 || !this.next.compareAndSet(due, now + INTERVAL)) {
			this.suppressed.incrementAndGet();
			log(Level.DEBUG, message, subject, reason, cause);
			return false;
		}
		long before = this.suppressed.getAndSet(0);
		log(Level.WARN, message, subject,
				(before > 0) ? reason + " (" + before + " similar warnings suppressed)" : reason, cause);
		return true;
	}

	private void log(Level level, String message, Object subject, String reason, @Nullable Throwable cause) {
		if (this.logger.isEnabledForLevel(level)) {
			this.logger.atLevel(level)
				.setCause((cause != null) ? Printable.thrown(cause) : null)
				.log(message, Printable.text(subject), Printable.text(reason));
		}
	}

}
