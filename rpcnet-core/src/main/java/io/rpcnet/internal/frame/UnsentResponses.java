package io.rpcnet.internal.frame;

import io.rsocket.RSocketErrorException;
import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.wire.WireErrors;

/**
 * Counts what one connection of a server has not sent toward the {@link PayloadMemory},
 * and refuses further responses when that is full. To stop reading is not enough: one
 * read may contain hundreds of requests, and handlers that have started still respond.
 * Counts on the event loop only.
 */
final class UnsentResponses {

	/** Responses in one frame pass the fragments, and can always wait up to this size. */
	private static final int SMALL_BACKLOG = 1024 * 1024;

	private final PayloadMemory memory;

	private final Runnable listener;

	private volatile long bytes;

	private volatile long inChannel;

	/**
	 * Create the count of a connection.
	 * @param listener called for each response that is refused, on any thread
	 */
	UnsentResponses(PayloadMemory memory, Runnable listener) {
		this.memory = memory;
		this.listener = listener;
	}

	/** Record that more bytes are queued, or fewer if negative. */
	void add(long change) {
		this.bytes += change;
		this.memory.addUnsent(change);
	}

	/** Record how many bytes wait in the channel for the peer to read. */
	void setInChannel(long waiting) {
		long change = waiting - this.inChannel;
		if (change != 0) {
			this.inChannel = waiting;
			add(change);
		}
	}

	/** Return the failure to send instead of a response, or null if there is room. */
	@Nullable RSocketErrorException refusal(int size) {
		if ((size <= FrameLimits.FRAGMENT_SIZE && this.inChannel <= SMALL_BACKLOG)
				|| this.memory.hasRoomForResponse(this.bytes)) {
			return null;
		}
		this.listener.run();
		return WireErrors.encode(WireErrors.droppedResponse(
				"The node has executed the call, but has no memory left for the response, because earlier ones are "
						+ "still unsent: request fewer at a time, or increase its heap."),
				null);
	}

}
