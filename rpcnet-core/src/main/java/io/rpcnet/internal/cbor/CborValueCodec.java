package io.rpcnet.internal.cbor;

import java.util.function.Supplier;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

import io.rpcnet.codec.ValueCodec;

/**
 * Encodes and decodes a payload of simple types. Jackson handles large fragmented
 * payloads and everything unusual.
 */
public final class CborValueCodec implements ValueCodec {

	/** Larger outputs grow, so that one large value does not burden the next. */
	private static final int MAX_CAPACITY = 1024;

	private final CborShape shape;

	private final Supplier<ValueCodec> jackson;

	/**
	 * Follows the size of recent values. Threads share it without a lock, because a stale
	 * capacity only costs a copy or a few bytes.
	 */
	private int capacity = 64;

	public CborValueCodec(CborShape shape, Supplier<ValueCodec> jackson) {
		this.shape = shape;
		this.jackson = jackson;
	}

	@Override
	public ByteBuf encode(@Nullable Object value) {
		CborOutput out = new CborOutput(this.capacity);
		try {
			this.shape.writeNullable(out, value);
			ByteBuf buffer = out.toBuffer();
			int needed = Math.min(buffer.readableBytes() + CborOutput.LONGEST_HEAD, MAX_CAPACITY);
			// Written rarely, so that processors keep the field in their caches
			if (needed > this.capacity || needed < this.capacity / 2) {
				this.capacity = needed;
			}
			return buffer;
		}
		// Also if a list changes meanwhile, or has elements of another type
		catch (RuntimeException ex) {
			return this.jackson.get().encode(value);
		}
	}

	/** Return the codec of the payloads that this one leaves to Jackson. */
	public ValueCodec jackson() {
		return this.jackson.get();
	}

	/** Return whether a payload is decoded without Jackson, unless it is unusual. */
	public boolean readsItself(ByteBuf data) {
		return CborInput.canRead(data);
	}

	@Override
	public @Nullable Object decode(ByteBuf data) {
		if (readsItself(data)) {
			try {
				CborInput in = new CborInput(data);
				// An array of arguments is never null
				Object value = (this.shape instanceof CborTuple tuple) ? tuple.read(in) : this.shape.readNullable(in);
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
