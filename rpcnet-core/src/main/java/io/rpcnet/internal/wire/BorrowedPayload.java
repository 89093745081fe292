package io.rpcnet.internal.wire;

import io.netty.buffer.ByteBuf;
import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;

/**
 * A payload in the memory of the event loop, which the next payload overwrites. It is
 * valid while its frame is handled. Code that needs it for longer, or on another thread,
 * must call {@link #keep} before. Releasing it means that it will not be read any more.
 */
public final class BorrowedPayload implements UncountedPayload {

	private @Nullable ByteBuf metadata;

	private ByteBuf data;

	private boolean lent = true;

	BorrowedPayload(@Nullable ByteBuf metadata, ByteBuf data) {
		this.metadata = metadata;
		this.data = data;
	}

	/**
	 * Keep a payload valid for as long as anything refers to it.
	 * @param payload any payload; one that is not lent is left as it is
	 */
	public static void keep(Payload payload) {
		if (payload instanceof BorrowedPayload lent) {
			lent.keep();
		}
	}

	/**
	 * Keep only the data of a payload valid for as long as anything refers to it.
	 * @param payload any payload; if it is lent, its metadata must not be read any more
	 * @return its data
	 */
	public static ByteBuf keepData(Payload payload) {
		if (payload instanceof BorrowedPayload lent) {
			lent.metadata = null;
			lent.keep();
		}
		return payload.data();
	}

	/**
	 * Keep this payload valid for as long as anything refers to it.
	 */
	public void keep() {
		if (this.lent) {
			this.lent = false;
			this.data = own(this.data);
			this.metadata = (this.metadata != null) ? own(this.metadata) : null;
		}
	}

	private static ByteBuf own(ByteBuf part) {
		return (part instanceof BorrowedBytes)
				? FrameAllocator.INSTANCE.heapBuffer(part.readableBytes()).writeBytes(part) : part;
	}

	@Override
	public @Nullable ByteBuf metadataOrNull() {
		return this.metadata;
	}

	@Override
	public ByteBuf data() {
		return this.data;
	}

	@Override
	public Payload retain() {
		keep();
		return this;
	}

	@Override
	public boolean release() {
		this.lent = false;
		return false;
	}

}
