package io.rpcnet.internal.cbor;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

import io.netty.buffer.ByteBufUtil;

/**
 * A component of a record: its encoded name, the accessor that reads it from a record,
 * and the handle that passes it from its slot to the constructor.
 */
public abstract class CborField {

	private final byte[] name;

	private final MethodHandle accessor;

	private final MethodHandle fromSlot;

	private final int sizeHint;

	private CborField(byte[] name, MethodHandle accessor, Class<?> type, MethodHandle fromSlot, int sizeHint) {
		this.name = name;
		this.accessor = accessor.asType(MethodType.methodType(type, Object.class));
		this.fromSlot = fromSlot;
		this.sizeHint = sizeHint;
	}

	/**
	 * Prepare a component.
	 * @param type the declared type
	 * @param shape the shape of its values, used unless the type is primitive
	 */
	public static CborField of(Class<?> type, String name, MethodHandle accessor, CborShape shape) {
		byte[] encoded = encode(name);
		return switch (type.getName()) {
			case "boolean" -> new BooleanField(encoded, accessor);
			case "byte" -> new IntegerField(encoded, accessor, Byte.MIN_VALUE, Byte.MAX_VALUE);
			case "short" -> new IntegerField(encoded, accessor, Short.MIN_VALUE, Short.MAX_VALUE);
			case "int" -> new IntegerField(encoded, accessor, Integer.MIN_VALUE, Integer.MAX_VALUE);
			case "long" -> new IntegerField(encoded, accessor, Long.MIN_VALUE, Long.MAX_VALUE);
			case "float" -> new FloatField(encoded, accessor);
			case "double" -> new DoubleField(encoded, accessor);
			default -> new ReferenceField(encoded, accessor, shape);
		};
	}

	private static byte[] encode(String name) {
		CborOutput out = new CborOutput(64);
		out.writeText(name);
		return ByteBufUtil.getBytes(out.toBuffer());
	}

	private static MethodHandle slot(String method, Class<?> type) {
		try {
			return MethodHandles.lookup().findVirtual(CborInput.class, method, MethodType.methodType(type, int.class));
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(ex);
		}
	}

	final byte[] name() {
		return this.name;
	}

	final MethodHandle fromSlot() {
		return this.fromSlot;
	}

	final MethodHandle accessor() {
		return this.accessor;
	}

	final int sizeHint() {
		return this.sizeHint;
	}

	abstract void write(CborOutput out, Object owner) throws Throwable;

	abstract void read(CborInput in, int slot);

	private static final class BooleanField extends CborField {

		private static final MethodHandle SLOT = slot("number", long.class);

		private BooleanField(byte[] name, MethodHandle accessor) {
			super(name, accessor, boolean.class, SLOT, 1);
		}

		@Override
		void write(CborOutput out, Object owner) throws Throwable {
			out.writeBoolean((boolean) accessor().invokeExact(owner));
		}

		@Override
		void read(CborInput in, int slot) {
			in.setNumber(slot, (!in.skip(CborOutput.NULL) && in.readBoolean()) ? 1 : 0);
		}

	}

	private static final class IntegerField extends CborField {

		private static final MethodHandle SLOT = slot("number", long.class);

		private final long min;

		private final long max;

		private IntegerField(byte[] name, MethodHandle accessor, long min, long max) {
			super(name, accessor, long.class, SLOT, 9);
			this.min = min;
			this.max = max;
		}

		@Override
		void write(CborOutput out, Object owner) throws Throwable {
			out.writeInteger((long) accessor().invokeExact(owner));
		}

		@Override
		void read(CborInput in, int slot) {
			in.setNumber(slot, in.skip(CborOutput.NULL) ? 0 : in.readInteger(this.min, this.max));
		}

	}

	private static final class FloatField extends CborField {

		private static final MethodHandle SLOT = slot("floatNumber", float.class);

		private FloatField(byte[] name, MethodHandle accessor) {
			super(name, accessor, float.class, SLOT, 5);
		}

		@Override
		void write(CborOutput out, Object owner) throws Throwable {
			out.writeFloat((float) accessor().invokeExact(owner));
		}

		@Override
		void read(CborInput in, int slot) {
			in.setNumber(slot, in.skip(CborOutput.NULL) ? 0 : Float.floatToRawIntBits(in.readFloat()));
		}

	}

	private static final class DoubleField extends CborField {

		private static final MethodHandle SLOT = slot("doubleNumber", double.class);

		private DoubleField(byte[] name, MethodHandle accessor) {
			super(name, accessor, double.class, SLOT, 9);
		}

		@Override
		void write(CborOutput out, Object owner) throws Throwable {
			out.writeDouble((double) accessor().invokeExact(owner));
		}

		@Override
		void read(CborInput in, int slot) {
			in.setNumber(slot, in.skip(CborOutput.NULL) ? 0 : Double.doubleToRawLongBits(in.readDouble()));
		}

	}

	private static final class ReferenceField extends CborField {

		private static final MethodHandle SLOT = slot("reference", Object.class);

		private final CborShape shape;

		private ReferenceField(byte[] name, MethodHandle accessor, CborShape shape) {
			super(name, accessor, Object.class, SLOT, 40);
			this.shape = shape;
		}

		@Override
		void write(CborOutput out, Object owner) throws Throwable {
			this.shape.writeNullable(out, (Object) accessor().invokeExact(owner));
		}

		@Override
		void read(CborInput in, int slot) {
			in.setReference(slot, this.shape.readNullable(in));
		}

	}

}
