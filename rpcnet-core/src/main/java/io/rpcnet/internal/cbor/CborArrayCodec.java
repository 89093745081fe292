package io.rpcnet.internal.cbor;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

import io.rpcnet.codec.ValueCodec;

/**
 * Encodes and decodes an array of values of simple types. Jackson handles large
 * fragmented payloads and everything unusual, such as an array that is shorter or longer
 * than expected.
 */
public final class CborArrayCodec implements ValueCodec {

	private final CborShape[] shapes;

	private final OutputCapacity capacity = new OutputCapacity();

	private final Supplier<ValueCodec> jackson;

	private CborArrayCodec(List<CborShape> shapes, Supplier<ValueCodec> jackson) {
		this.shapes = shapes.toArray(CborShape[]::new);
		this.jackson = jackson;
	}

	/**
	 * Prepare an array of simple types.
	 * @param finder returns the shape of a type, or null if the type is not simple
	 * @param jackson the codec that handles everything unusual
	 * @return the codec, or null if one of the types is not simple
	 */
	public static <T> @Nullable ValueCodec of(List<T> types, Function<T, @Nullable CborShape> finder,
			Supplier<ValueCodec> jackson) {
		List<CborShape> shapes = types.stream().map(finder).filter(Objects::nonNull).toList();
		return (shapes.size() == types.size()) ? new CborArrayCodec(shapes, jackson) : null;
	}

	@Override
	public ByteBuf encode(@Nullable Object value) {
		try {
			return write((value instanceof Object[] values) ? values : new Object[0]);
		}
		// Also if a list changes meanwhile, or has elements of another type
		catch (RuntimeException ex) {
			return this.jackson.get().encode(value);
		}
	}

	private ByteBuf write(@Nullable Object[] values) {
		UnusualCborException.require(values.length == this.shapes.length);
		CborOutput out = this.capacity.newOutput();
		out.writeHead(CborOutput.ARRAY, this.shapes.length);
		for (int i = 0; i < this.shapes.length; i++) {
			this.shapes[i].writeNullable(out, values[i]);
		}
		return this.capacity.finish(out);
	}

	@Override
	public @Nullable Object decode(ByteBuf data) {
		if (CborInput.canRead(data)) {
			try {
				return read(new CborInput(data));
			}
			catch (UnusualCborException ex) {
				// Jackson decodes it, or reports what is wrong
			}
		}
		return this.jackson.get().decode(data);
	}

	private @Nullable Object[] read(CborInput in) {
		int count = in.readCount(CborOutput.ARRAY);
		@Nullable Object[] values = new Object[this.shapes.length];
		for (int i = 0; i < values.length; i++) {
			UnusualCborException.require(!in.skipEnd(count, i));
			values[i] = this.shapes[i].readNullable(in);
		}
		UnusualCborException.require(in.skipEnd(count, values.length));
		in.requireEnd();
		return values;
	}

}
