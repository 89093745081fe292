package io.rpcnet.internal.cbor;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;

/**
 * A record, written as a map from the names of its components to their values. Components
 * can be read in any order. The order in which they are written is the fastest.
 */
public final class CborRecord extends CborShape {

	// One bit of a long marks each component that has been read
	public static final int MAX_FIELDS = Long.SIZE;

	private CborField[] fields = {};

	private MethodHandle constructor = MethodHandles.constant(Object.class, null);

	private int sizeHint;

	/**
	 * Complete the record. This is separate from the constructor because a record may
	 * contain itself.
	 * @param fields the components, in the order in which they are written
	 * @param constructor the canonical constructor
	 * @param order for each parameter of the constructor, the index of its field
	 */
	public void complete(List<CborField> fields, MethodHandle constructor, int[] order) {
		this.fields = fields.toArray(CborField[]::new);
		this.constructor = fromSlots(constructor, this.fields, order);
		this.sizeHint = 2 + fields.stream().mapToInt((field) -> field.name().length + field.sizeHint()).sum();
	}

	// The handle reads the arguments from their slots, so that no number is boxed
	private static MethodHandle fromSlots(MethodHandle constructor, CborField[] fields, int[] order) {
		MethodHandle[] arguments = new MethodHandle[order.length];
		for (int i = 0; i < order.length; i++) {
			MethodHandle slot = MethodHandles.insertArguments(fields[order[i]].fromSlot(), 1, order[i]);
			arguments[i] = MethodHandles.explicitCastArguments(slot,
					MethodType.methodType(constructor.type().parameterType(i), CborInput.class));
		}
		MethodHandle filtered = MethodHandles.filterArguments(constructor, 0, arguments);
		return MethodHandles
			.permuteArguments(filtered, MethodType.methodType(filtered.type().returnType(), CborInput.class),
					new int[order.length])
			.asType(MethodType.methodType(Object.class, CborInput.class));
	}

	@Override
	void write(CborOutput out, Object value) {
		out.enter();
		out.writeByte(CborOutput.MAP + CborOutput.INDEFINITE);
		for (CborField field : this.fields) {
			out.writeEncoded(field.name());
			write(out, field, value);
		}
		out.writeByte(CborOutput.BREAK);
		out.leave();
	}

	private static void write(CborOutput out, CborField field, Object owner) {
		try {
			field.write(out, owner);
		}
		// An exception of the accessor, which Jackson will report
		catch (Throwable ex) {
			throw UnusualCborException.INSTANCE;
		}
	}

	@Override
	Object read(CborInput in) {
		in.enter();
		int count = in.readCount(CborOutput.MAP);
		UnusualCborException.require(count < 0 || count == this.fields.length);
		int slots = in.takeSlots(this.fields.length);
		readFields(in, slots);
		UnusualCborException.require(in.skipEnd(count, this.fields.length));
		in.giveBackSlots(slots);
		in.leave();
		return construct(in);
	}

	private void readFields(CborInput in, int slots) {
		long seen = 0;
		for (int i = 0; i < this.fields.length; i++) {
			int index = in.skip(this.fields[i].name()) ? i : find(in);
			UnusualCborException.require((seen & 1L << index) == 0);
			seen |= 1L << index;
			this.fields[index].read(in, slots + index);
		}
	}

	private int find(CborInput in) {
		for (int i = 0; i < this.fields.length; i++) {
			if (in.skip(this.fields[i].name())) {
				return i;
			}
		}
		throw UnusualCborException.INSTANCE;
	}

	private Object construct(CborInput in) {
		try {
			return (Object) this.constructor.invokeExact(in);
		}
		// An exception of the constructor, which Jackson will report
		catch (Throwable ex) {
			throw UnusualCborException.INSTANCE;
		}
	}

	@Override
	public int sizeHint() {
		return this.sizeHint;
	}

	@Override
	public int slots() {
		return this.fields.length;
	}

}
