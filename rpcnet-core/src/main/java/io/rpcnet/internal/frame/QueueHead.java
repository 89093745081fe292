package io.rpcnet.internal.frame;

import org.jspecify.annotations.Nullable;

/**
 * The part of a channel's queue that the operating system takes next.
 *
 * @param message the first message, or null if the queue is empty
 * @param taken how many of its bytes the operating system has taken
 */
record QueueHead(@Nullable Object message, long taken) {

	static final QueueHead EMPTY = new QueueHead(null, 0);

	/** Return whether bytes were taken since, and others still wait. */
	boolean hasMovedTo(QueueHead later) {
		return this.message != null && later.message != null
				&& (this.message != later.message || this.taken != later.taken);
	}

}
