package io.rpcnet.internal.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.rsocket.frame.FrameHeaderCodec;
import org.jspecify.annotations.Nullable;

/**
 * A received frame whose data is a dedicated array.
 */
public final class WholeFrame extends CompositeByteBuf {

	private final @Nullable ByteBuf metadata;

	private final ReceivedBytes data;

	/**
	 * Create a frame.
	 * @param head everything before the data
	 * @param metadataLength the length of the metadata, which ends the head
	 * @param data the data
	 */
	public WholeFrame(ByteBuf head, int metadataLength, ReceivedBytes data) {
		super(FrameAllocator.INSTANCE, false, 2);
		addComponent(true, head).addComponent(true, data);
		this.metadata = FrameHeaderCodec.hasMetadata(head)
				? head.slice(head.writerIndex() - metadataLength, metadataLength) : null;
		this.data = data;
	}

	@Nullable ByteBuf metadata() {
		return this.metadata;
	}

	ReceivedBytes data() {
		return this.data;
	}

}
