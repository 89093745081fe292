package io.rpcnet.internal.codec;

import java.lang.reflect.Type;
import java.nio.ByteBuffer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.cbor.ChunkedOutput;
import io.rpcnet.internal.wire.ReceivedBytes;

/**
 * Passes bytes that are a whole payload through unchanged, whatever the format of the
 * connection is.
 *
 * @param type the type of the bytes
 * @param handedOver whether encoding a {@code ByteBuf} takes over its reference
 * @param copies whether encoding copies an array or a {@code ByteBuffer}, because its
 * owner may fill it again before it is sent
 */
record RawCodec(Class<?> type, boolean handedOver, boolean copies) implements ValueCodec {

	private static final int COPIED_AT_ONCE = 128 * 1024;

	/**
	 * Return the codec of an argument, which still belongs to the caller; null if the
	 * type is not raw.
	 */
	static @Nullable ValueCodec ofArgument(Type type, boolean copies) {
		return PayloadCodecs.isRaw(type) ? new RawCodec((Class<?>) type, false, copies) : null;
	}

	/**
	 * Return the codec of a result or of an item of a stream, which passes to the
	 * runtime; null if the type is not raw.
	 */
	static @Nullable ValueCodec of(Type type, boolean item) {
		return PayloadCodecs.isRaw(type) ? new RawCodec((Class<?>) type, true, item) : null;
	}

	private static byte[] copy(ByteBuf data) {
		if (data.readableBytes() <= COPIED_AT_ONCE) {
			return ByteBufUtil.getBytes(data);
		}
		byte[] copy = new byte[data.readableBytes()];
		for (int done = 0; done < copy.length; done += COPIED_AT_ONCE) {
			data.getBytes(data.readerIndex() + done, copy, done, Math.min(COPIED_AT_ONCE, copy.length - done));
			// Copying everything takes milliseconds. With few processors, event loops
			// would wait that long
			Thread.yield();
		}
		return copy;
	}

	private static ByteBuffer view(ByteBuf data) {
		if (outlivesRelease(data)) {
			return ByteBuffer.wrap(data.array(), data.arrayOffset() + data.readerIndex(), data.readableBytes()).slice();
		}
		return ByteBuffer.wrap(ByteBufUtil.getBytes(data));
	}

	/** Return the bytes in a buffer that does not leak if it is never released. */
	private static ByteBuf keep(ByteBuf data) {
		return outlivesRelease(data) ? data.retainedSlice() : Unpooled.copiedBuffer(data);
	}

	/** Return the bytes of an encoded value in a buffer that need not be released. */
	static ByteBuf unpooled(ByteBuf encoded) {
		return (outlivesRelease(encoded) || ChunkedOutput.hasCreated(encoded)) ? encoded : copied(encoded);
	}

	/** Return a copy that need not be released, and release the original. */
	static ByteBuf copied(ByteBuf encoded) {
		try {
			return Unpooled.copiedBuffer(encoded);
		}
		finally {
			encoded.release();
		}
	}

	private static boolean outlivesRelease(ByteBuf data) {
		ByteBuf root = data;
		while (root.unwrap() != null) {
			root = root.unwrap();
		}
		return root.hasArray() && !(root instanceof CompositeByteBuf)
				&& root.alloc() instanceof UnpooledByteBufAllocator;
	}

	@Override
	public ByteBuf encode(@Nullable Object value) {
		if (value == null) {
			throw new RpcException(RpcStatus.INTERNAL,
					"A raw payload cannot be null: send an empty %s.".formatted(this.type.getSimpleName()));
		}
		if (this.type.cast(value) instanceof ByteBuf buffer) {
			return this.handedOver ? buffer : buffer.retainedDuplicate();
		}
		// A duplicate is always big-endian and has a separate position
		if (value instanceof ByteBuffer bytes) {
			return this.copies ? Unpooled.copiedBuffer(bytes) : Unpooled.wrappedBuffer(bytes.duplicate());
		}
		return this.copies ? Unpooled.copiedBuffer((byte[]) value) : Unpooled.wrappedBuffer((byte[]) value);
	}

	@Override
	public Object decode(ByteBuf data) {
		if (this.type == byte[].class) {
			return (data instanceof ReceivedBytes received && received.isWhole()) ? received.array() : copy(data);
		}
		if (this.type == ByteBuffer.class) {
			return view(data);
		}
		return keep(data);
	}

	@Override
	public boolean readsEmpty() {
		return true;
	}

}
