package io.rpcnet.internal.wire;

import io.netty.buffer.ByteBuf;
import io.netty.util.AbstractReferenceCounted;
import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;

/**
 * A payload to be sent, which owns its buffers and releases them with itself. The
 * payloads of rsocket-java are pooled, which costs more than creating one.
 */
public final class OwnedPayload extends AbstractReferenceCounted implements BufferPayload {

	private final ByteBuf data;

	private final @Nullable ByteBuf metadata;

	private OwnedPayload(ByteBuf data, @Nullable ByteBuf metadata) {
		this.data = data;
		this.metadata = metadata;
	}

	/**
	 * Return a payload without metadata.
	 * @param data the data, released by the payload
	 * @return the payload, to be released by the caller
	 */
	public static Payload of(ByteBuf data) {
		return new OwnedPayload(data, null);
	}

	/**
	 * Return a payload with metadata.
	 * @param data the data, released by the payload
	 * @param metadata the metadata, released by the payload
	 * @return the payload, to be released by the caller
	 */
	public static Payload of(ByteBuf data, ByteBuf metadata) {
		return new OwnedPayload(data, metadata);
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
		super.retain();
		return this;
	}

	@Override
	public Payload retain(int increment) {
		super.retain(increment);
		return this;
	}

	// Needed because the superclass's method would win over the interface's
	@Override
	public Payload touch() {
		return this;
	}

	@Override
	protected void deallocate() {
		this.data.release();
		if (this.metadata != null) {
			this.metadata.release();
		}
	}

}
