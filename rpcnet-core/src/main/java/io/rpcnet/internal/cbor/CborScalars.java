package io.rpcnet.internal.cbor;

import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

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
		if (type == String.class) {
			return new TextShape();
		}
		for (Kind kind : Kind.values()) {
			if (kind.type == ClassUtils.resolvePrimitiveIfNecessary(type)) {
				return new ScalarShape(kind, type);
			}
		}
		return null;
	}

	/** A separate class, so that the JIT inlines the most frequent scalar. */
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

	private static final class ScalarShape extends CborShape {

		private final Kind kind;

		private ScalarShape(Kind kind, Class<?> type) {
			this.kind = kind;
			readNullAs(Defaults.of(type));
		}

		@Override
		void write(CborOutput out, Object value) {
			switch (this.kind) {
				case BOOLEAN -> out.writeBoolean((Boolean) value);
				case BYTE, SHORT, INT, LONG -> out.writeInteger(((Number) this.kind.type.cast(value)).longValue());
				case FLOAT -> out.writeFloat((Float) value);
				case DOUBLE -> out.writeDouble((Double) value);
				case CHAR -> out.writeText(((Character) value).toString());
				case BYTES -> out.writeBytes((byte[]) value);
			}
		}

		@Override
		Object read(CborInput in) {
			return switch (this.kind) {
				case BOOLEAN -> in.readBoolean();
				case BYTE -> (byte) in.readInteger(Byte.MIN_VALUE, Byte.MAX_VALUE);
				case SHORT -> (short) in.readInteger(Short.MIN_VALUE, Short.MAX_VALUE);
				case INT -> (int) in.readInteger(Integer.MIN_VALUE, Integer.MAX_VALUE);
				case LONG -> in.readInteger(Long.MIN_VALUE, Long.MAX_VALUE);
				case FLOAT -> in.readFloat();
				case DOUBLE -> in.readDouble();
				case CHAR -> {
					String text = in.readText();
					UnusualCborException.require(text.length() == 1);
					yield text.charAt(0);
				}
				case BYTES -> in.readBytes();
			};
		}

	}

	private enum Kind {

		BOOLEAN(Boolean.class), BYTE(Byte.class), SHORT(Short.class), INT(Integer.class), LONG(Long.class),
		FLOAT(Float.class), DOUBLE(Double.class), CHAR(Character.class), BYTES(byte[].class);

		private final Class<?> type;

		Kind(Class<?> type) {
			this.type = type;
		}

	}

}
