package io.rpcnet.internal.wire;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;

/**
 * Received data that has a dedicated byte array, which a reader may keep instead of
 * copying it.
 */
public final class ReceivedBytes extends UnpooledHeapByteBuf {

	/**
	 * Create a buffer that is full.
	 * @param bytes the array, which nothing else refers to
	 */
	public ReceivedBytes(byte[] bytes) {
		super(UnpooledByteBufAllocator.DEFAULT, bytes, bytes.length);
	}

	/**
	 * Return whether the readable bytes are the whole array, so that a reader may keep
	 * it.
	 * @return whether nothing was read or cut off
	 */
	public boolean isWhole() {
		return readableBytes() == array().length;
	}

}
