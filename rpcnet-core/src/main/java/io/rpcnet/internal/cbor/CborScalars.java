package io.rpcnet.internal.cbor;

import java.util.function.LongFunction;

import org.jspecify.annotations.Nullable;

/**
 * The shapes of numbers, booleans, characters, strings and byte arrays.
 */
public final class CborScalars {

	private CborScalars() {
	}

	/**
	 * Return the shape of a type, or null if it is not one of these. Primitive types are
	 * accepted too.
	 */
	public static @Nullable CborShape of(Class<?> type) {
		CborShape shape = switch (type.getName()) {
			case "boolean", "java.lang.Boolean" -> new BooleanShape();
			case "byte", "java.lang.Byte" ->
				new IntegerShape(Byte.class, Byte.MIN_VALUE, Byte.MAX_VALUE, (value) -> (byte) value);
			case "short", "java.lang.Short" ->
				new IntegerShape(Short.class, Short.MIN_VALUE, Short.MAX_VALUE, (value) -> (short) value);
			case "int", "java.lang.Integer" ->
				new IntegerShape(Integer.class, Integer.MIN_VALUE, Integer.MAX_VALUE, (value) -> (int) value);
			case "long", "java.lang.Long" ->
				new IntegerShape(Long.class, Long.MIN_VALUE, Long.MAX_VALUE, (value) -> value);
			case "float", "java.lang.Float" -> new FloatShape();
			case "double", "java.lang.Double" -> new DoubleShape();
			case "char", "java.lang.Character" -> new CharacterShape();
			case "java.lang.String" -> new TextShape();
			case "[B" -> new BytesShape();
			default -> null;
		};
		if (shape != null) {
			shape.readNullAs(Defaults.of(type));
		}
		return shape;
	}

	private static final class BooleanShape extends CborShape {

		@Override
		void write(CborOutput out, Object value) {
			out.writeBoolean((Boolean) value);
		}

		@Override
		Object read(CborInput in) {
			return in.readBoolean();
		}

	}

	private static final class IntegerShape extends CborShape {

		private final Class<? extends Number> type;

		private final long min;

		private final long max;

		private final LongFunction<Object> boxing;

		private IntegerShape(Class<? extends Number> type, long min, long max, LongFunction<Object> boxing) {
			this.type = type;
			this.min = min;
			this.max = max;
			this.boxing = boxing;
		}

		@Override
		void write(CborOutput out, Object value) {
			out.writeInteger(this.type.cast(value).longValue());
		}

		@Override
		Object read(CborInput in) {
			return this.boxing.apply(in.readInteger(this.min, this.max));
		}

	}

	private static final class FloatShape extends CborShape {

		@Override
		void write(CborOutput out, Object value) {
			out.writeFloat((float) (Float) value);
		}

		@Override
		Object read(CborInput in) {
			return in.readFloat();
		}

	}

	private static final class DoubleShape extends CborShape {

		@Override
		void write(CborOutput out, Object value) {
			out.writeDouble((double) (Double) value);
		}

		@Override
		Object read(CborInput in) {
			return in.readDouble();
		}

	}

	private static final class CharacterShape extends CborShape {

		@Override
		void write(CborOutput out, Object value) {
			out.writeText(((Character) value).toString());
		}

		@Override
		Object read(CborInput in) {
			String text = in.readText();
			UnusualCborException.require(text.length() == 1);
			return text.charAt(0);
		}

	}

	private static final class TextShape extends CborShape {

		@Override
		void write(CborOutput out, Object value) {
			out.writeText((String) value);
		}

		@Override
		Object read(CborInput in) {
			return in.readText();
		}

	}

	private static final class BytesShape extends CborShape {

		@Override
		void write(CborOutput out, Object value) {
			out.writeBytes((byte[]) value);
		}

		@Override
		Object read(CborInput in) {
			return in.readBytes();
		}

	}

}
