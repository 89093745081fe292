package io.rpcnet.internal.cbor;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * An array with a shape for each element, such as the arguments of a method. An array
 * that is shorter or longer than expected is left to Jackson.
 */
public final class CborTuple extends CborShape {

	private final CborShape[] shapes;

	private CborTuple(List<CborShape> shapes) {
		this.shapes = shapes.toArray(new CborShape[0]);
	}

	/**
	 * Prepare an array of simple types.
	 * @param finder returns the shape of a type, or null if the type is not simple
	 * @return the shape, or null if one of the types is not simple
	 */
	public static <T> @Nullable CborShape of(List<T> types, Function<T, @Nullable CborShape> finder) {
		List<CborShape> shapes = types.stream().map(finder).filter(Objects::nonNull).toList();
		return (shapes.size() == types.size()) ? new CborTuple(shapes) : null;
	}

	@Override
	void write(CborOutput out, Object value) {
		Object[] values = (Object[]) value;
		UnusualCborException.require(values.length == this.shapes.length);
		out.writeHead(CborOutput.ARRAY, this.shapes.length);
		for (int i = 0; i < this.shapes.length; i++) {
			this.shapes[i].writeNullable(out, values[i]);
		}
	}

	@Override
	Object read(CborInput in) {
		int count = in.readCount(CborOutput.ARRAY);
		@Nullable Object[] values = new Object[this.shapes.length];
		for (int i = 0; i < values.length; i++) {
			UnusualCborException.require(!in.skipEnd(count, i));
			values[i] = this.shapes[i].readNullable(in);
		}
		UnusualCborException.require(in.skipEnd(count, values.length));
		return values;
	}

}
