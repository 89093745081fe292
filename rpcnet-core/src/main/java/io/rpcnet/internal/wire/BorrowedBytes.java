package io.rpcnet.internal.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledHeapByteBuf;

/**
 * A view of some bytes of {@link FrameMemory}. Its allocator is not Netty's unpooled one,
 * which tells codecs to copy the bytes that they keep.
 */
final class BorrowedBytes extends UnpooledHeapByteBuf {

	BorrowedBytes(byte[] memory) {
		super(FrameAllocator.INSTANCE, memory, memory.length);
	}

	/**
	 * Show a part of the memory, and return this buffer.
	 */
	ByteBuf show(int from, int length) {
		return setIndex(from, from + length);
	}

}
