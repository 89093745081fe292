package io.rpcnet.internal.cbor;

import io.netty.buffer.ByteBuf;

/**
 * Sizes the outputs of one codec after its recent values. Threads share it without a
 * lock, because a stale capacity only costs a copy or a few bytes.
 */
final class OutputCapacity {

	/** Larger outputs grow, so that one large value does not burden the next. */
	private static final int MAX_CAPACITY = 1024;

	private int capacity = 64;

	CborOutput newOutput() {
		return new CborOutput(this.capacity);
	}

	/** Return the bytes of a complete output, and remember its size. */
	ByteBuf finish(CborOutput out) {
		ByteBuf buffer = out.toBuffer();
		int needed = Math.min(buffer.readableBytes() + CborOutput.LONGEST_HEAD, MAX_CAPACITY);
		// Written rarely, so that processors keep the field in their caches
		if (needed > this.capacity || needed < this.capacity / 2) {
			this.capacity = needed;
		}
		return buffer;
	}

}
