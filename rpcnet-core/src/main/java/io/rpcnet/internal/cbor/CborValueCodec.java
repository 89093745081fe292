package io.rpcnet.internal.cbor;

import java.util.function.Supplier;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

import io.rpcnet.codec.ValueCodec;

/**
 * Encodes and decodes a single value of a simple type. Jackson handles large fragmented
 * payloads and everything unusual.
 */
public final class CborValueCodec implements ValueCodec {

	private final CborShape shape;

	private final Supplier<ValueCodec> jackson;

	private final OutputCapacity capacity = new OutputCapacity();

	public CborValueCodec(CborShape shape, Supplier<ValueCodec> jackson) {
		this.shape = shape;
		this.jackson = jackson;
	}

	@Override
	public ByteBuf encode(@Nullable Object value) {
		CborOutput out = this.capacity.newOutput();
		try {
			this.shape.writeNullable(out, value);
			return this.capacity.finish(out);
		}
		// Also if a list changes meanwhile, or has elements of another type
		catch (RuntimeException ex) {
			return this.jackson.get().encode(value);
		}
	}

	@Override
	public @Nullable Object decode(ByteBuf data) {
		if (CborInput.canRead(data)) {
			try {
				CborInput in = new CborInput(data);
				Object value = this.shape.readNullable(in);
				in.requireEnd();
				return value;
			}
			catch (UnusualCborException ex) {
				// Jackson decodes it, or reports what is wrong
			}
		}
		return this.jackson.get().decode(data);
	}

}
