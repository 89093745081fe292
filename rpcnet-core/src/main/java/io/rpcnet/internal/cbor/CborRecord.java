package io.rpcnet.internal.cbor;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;

/**
 * A record, written as a map from the names of its components to their values. One method
 * handle writes all components and one reads them, so the JIT compiles them like
 * handwritten code. Components in another order are left to Jackson.
 */
public final class CborRecord extends CborShape {

	// A method handle has at most 255 argument slots, of which a long takes two
	public static final int MAX_FIELDS = 64;

	private MethodHandle writer = MethodHandles
		.empty(MethodType.methodType(void.class, CborOutput.class, Object.class));

	private MethodHandle reader = MethodHandles.empty(MethodType.methodType(Object.class, CborInput.class));

	private int count;

	/**
	 * Complete the record. This is separate from the constructor because a record may
	 * contain itself.
	 * @param fields the components, in the order in which they are written
	 * @param constructor the canonical constructor
	 * @param order for each parameter of the constructor, the index of its field
	 */
	public void complete(List<CborField> fields, MethodHandle constructor, int[] order) {
		this.count = fields.size();
		this.writer = writer(fields);
		MethodHandle[] readers = fields.stream().map(CborField::reader).toArray(MethodHandle[]::new);
		MethodType values = MethodType.methodType(Object.class,
				fields.stream().<Class<?>>map((field) -> field.reader().type().returnType()).toList());
		MethodHandle creator = MethodHandles
			.permuteArguments(constructor.asType(constructor.type().changeReturnType(Object.class)), values, order);
		// Filters run from left to right, and all get the same input
		this.reader = MethodHandles.permuteArguments(MethodHandles.filterArguments(creator, 0, readers),
				this.reader.type(), new int[readers.length]);
	}

	// A balanced tree, because the JIT inlines only to a limited depth
	private static MethodHandle writer(List<CborField> fields) {
		int half = fields.size() / 2;
		return (half == 0) ? fields.get(0).writer() : MethodHandles
			.foldArguments(writer(fields.subList(half, fields.size())), writer(fields.subList(0, half)));
	}

	@Override
	void write(CborOutput out, Object value) {
		out.enter();
		out.writeByte(CborOutput.MAP + CborOutput.INDEFINITE);
		try {
			this.writer.invokeExact(out, value);
		}
		// Also an exception of an accessor, which Jackson will report
		catch (Throwable ex) {
			throw UnusualCborException.INSTANCE;
		}
		out.writeByte(CborOutput.BREAK);
		out.leave();
	}

	@Override
	Object read(CborInput in) {
		in.enter();
		int announced = in.readCount(CborOutput.MAP);
		UnusualCborException.require(announced < 0 || announced == this.count);
		Object value = construct(in);
		UnusualCborException.require(in.skipEnd(announced, this.count));
		in.leave();
		return value;
	}

	private Object construct(CborInput in) {
		try {
			return (Object) this.reader.invokeExact(in);
		}
		// Also an exception of the constructor, which Jackson will report
		catch (Throwable ex) {
			throw UnusualCborException.INSTANCE;
		}
	}

}
