package io.rpcnet.internal.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.util.concurrent.FastThreadLocal;

/**
 * Memory of one event loop, reused for each received frame that is handled before the
 * next one. Only large data gets a dedicated array.
 */
public final class FrameMemory {

	/**
	 * Up to this size, copying the data once more is cheaper than a dedicated array.
	 */
	private static final int SMALL = 256;

	/** Enough for a JWT with many claims. */
	private static final int LONGEST_METADATA = 4096;

	private static final FastThreadLocal<FrameMemory> memories = new FastThreadLocal<>() {

		@Override
		protected FrameMemory initialValue() {
			return new FrameMemory();
		}

	};

	private final byte[] bytes = new byte[LONGEST_METADATA + SMALL];

	private final BorrowedBytes metadata = new BorrowedBytes(this.bytes);

	private final BorrowedBytes data = new BorrowedBytes(this.bytes);

	private boolean lent;

	/**
	 * Return the memory of this thread.
	 * @return the same instance each time
	 */
	public static FrameMemory ofThread() {
		return memories.get();
	}

	/**
	 * Return whether a payload can be lent: no other one is lent, and its metadata fits.
	 * @param metadataLength the length of its metadata, negative for none
	 * @return whether {@link #lend} may be called
	 */
	public boolean isFree(int metadataLength) {
		return !this.lent && metadataLength <= LONGEST_METADATA;
	}

	/**
	 * Read a payload into this memory.
	 * @param in the input, whose reader index does not move
	 * @param position where the metadata begins, or the data if there is no metadata
	 * @param metadataLength the length of the metadata, negative for none
	 * @param dataLength the length of the data
	 * @return the payload, valid until {@link #takeBack()}
	 */
	public BorrowedPayload lend(ByteBuf in, int position, int metadataLength, int dataLength) {
		this.lent = true;
		int before = Math.max(0, metadataLength);
		boolean small = dataLength <= SMALL;
		in.getBytes(position, this.bytes, 0, small ? before + dataLength : before);
		ByteBuf data = small ? this.data.show(before, dataLength)
				: new ReceivedBytes(ByteBufUtil.getBytes(in, position + before, dataLength));
		return new BorrowedPayload((metadataLength >= 0) ? this.metadata.show(0, before) : null, data);
	}

	/**
	 * Free this memory for the next payload.
	 */
	public void takeBack() {
		this.lent = false;
	}

}
