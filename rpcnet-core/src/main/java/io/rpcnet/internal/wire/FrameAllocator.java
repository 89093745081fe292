package io.rpcnet.internal.wire;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;

/**
 * Allocates unpooled heap buffers for frames. The garbage collector frees them, without a
 * pool or leak detection.
 */
public final class FrameAllocator extends AbstractByteBufAllocator {

	/** The only instance. */
	public static final ByteBufAllocator INSTANCE = new FrameAllocator();

	private static final UnpooledByteBufAllocator unpooled = new UnpooledByteBufAllocator(true, true);

	/**
	 * RSocket asks for a buffer without a capacity when it writes the header of a frame.
	 */
	private static final int HEADER_CAPACITY = 16;

	private FrameAllocator() {
	}

	@Override
	public ByteBuf heapBuffer() {
		return heapBuffer(HEADER_CAPACITY);
	}

	@Override
	protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
		// Netty's allocator also updates metrics, which costs as much as the allocation
		return new UnpooledHeapByteBuf(unpooled, initialCapacity, maxCapacity);
	}

	@Override
	protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
		return unpooled.directBuffer(initialCapacity, maxCapacity);
	}

	@Override
	public CompositeByteBuf compositeBuffer() {
		// RSocket reassembles fragments in this buffer. With Netty's default it
		// would copy all bytes at every 16th fragment: 64 MB in small fragments
		// could be an attack
		return compositeHeapBuffer(Integer.MAX_VALUE);
	}

	@Override
	public CompositeByteBuf compositeHeapBuffer(int maxComponents) {
		return new CompositeByteBuf(this, false, maxComponents);
	}

	@Override
	public boolean isDirectBufferPooled() {
		return false;
	}

}
