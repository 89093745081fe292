package io.rpcnet.internal.codec;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

import io.rpcnet.codec.ValueCodec;

/**
 * Decodes an empty payload as null, which is how servers of other RSocket libraries send
 * a null result.
 *
 * @param values encodes all values, and decodes those that are not empty
 */
record ResultCodec(ValueCodec values) implements ValueCodec {

	@Override
	public ByteBuf encode(@Nullable Object value) {
		return this.values.encode(value);
	}

	@Override
	public @Nullable Object decode(ByteBuf data) {
		return data.isReadable() ? this.values.decode(data) : null;
	}

}
