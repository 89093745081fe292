package io.rpcnet.internal.frame;

import io.rpcnet.internal.memory.MemoryBudget;
import io.rpcnet.internal.memory.MemoryBudget.Account;
import io.rpcnet.internal.memory.MemoryBudget.Reservation;

/**
 * Counts what one connection of a server has not sent toward the {@link MemoryBudget},
 * and refuses further responses when that is full. To stop reading is not enough: one
 * read may contain hundreds of requests, and handlers that have started still respond.
 */
final class UnsentResponses {

	/** Responses in one frame pass the fragments, and can always wait up to this size. */
	private static final int SMALL_BACKLOG = 1024 * 1024;

	private final MemoryBudget budget;

	private final Reservation memory;

	private volatile long inChannel;

	UnsentResponses(MemoryBudget budget) {
		this.budget = budget;
		this.memory = budget.reserve(Account.UNSENT_RESPONSES, 0);
	}

	long bytes() {
		return this.memory.bytes();
	}

	/** Record that more bytes are queued, or fewer if negative. */
	void add(long change) {
		this.memory.add(change);
	}

	/** Record how many bytes wait in the channel for the peer to read. */
	void setInChannel(long waiting) {
		long change = waiting - this.inChannel;
		if (change != 0) {
			this.inChannel = waiting;
			add(change);
		}
	}

	/** Return whether there is room for a response. May be called on any thread. */
	synchronized boolean admit(int size, FrameSender sender) {
		if (sender.isOnLoop()) {
			sender.countChannel();
		}
		boolean small = size <= FrameLimits.FRAGMENT_SIZE;
		if (!(small && this.inChannel <= SMALL_BACKLOG) && !this.budget.hasRoomForResponse(bytes())) {
			return false;
		}
		if (!small && !sender.isOnLoop()) {
			// Other threads must see it before the event loop has queued it
			add(size);
			sender.execute(() -> add(-size));
		}
		return true;
	}

}
