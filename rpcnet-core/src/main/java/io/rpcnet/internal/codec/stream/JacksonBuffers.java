package io.rpcnet.internal.codec.stream;

import tools.jackson.core.util.BufferRecycler;
import tools.jackson.core.util.RecyclerPool;

/**
 * A pool of Jackson's buffers that drops large ones. Jackson's own pools keep each buffer
 * at the largest size it ever had, so that a single string of 50 MB would occupy 100 MB
 * for good.
 */
public final class JacksonBuffers extends RecyclerPool.ConcurrentDequePoolBase<BufferRecycler> {

	public static final JacksonBuffers SHARED = new JacksonBuffers();

	// The maximum size of the segments in which Jackson collects a string
	private static final int LONGEST_KEPT = 64 * 1024;

	private JacksonBuffers() {
		super(SERIALIZATION_SHARED);
	}

	@Override
	public BufferRecycler createPooled() {
		return new SmallBuffers();
	}

	private static final class SmallBuffers extends BufferRecycler {

		@Override
		public void releaseByteBuffer(int index, byte[] buffer) {
			if (buffer.length <= LONGEST_KEPT) {
				super.releaseByteBuffer(index, buffer);
			}
		}

		@Override
		public void releaseCharBuffer(int index, char[] buffer) {
			if (buffer.length <= LONGEST_KEPT) {
				super.releaseCharBuffer(index, buffer);
			}
		}

	}

}
