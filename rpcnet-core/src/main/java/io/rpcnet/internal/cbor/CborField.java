package io.rpcnet.internal.cbor;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;

import io.netty.buffer.ByteBufUtil;

/**
 * A component of a record, as two method handles that {@link CborRecord} combines with
 * those of the other components.
 *
 * @param writer writes the name and the value: {@code (CborOutput, Object owner)void}
 * @param reader checks the name and reads the value: {@code (CborInput)T}, where
 * {@code T} is the declared type
 */
public record CborField(MethodHandle writer, MethodHandle reader) {

	/**
	 * Prepare a component.
	 * @param lookup has access to the record
	 * @param shape the shape of its values, used unless the type is primitive
	 */
	public static CborField of(RecordComponent component, MethodHandles.Lookup lookup, CborShape shape)
			throws IllegalAccessException {
		CborField value = switch (component.getType().getName()) {
			case "boolean" -> primitive("Boolean", boolean.class);
			case "byte" -> integer(Byte.MIN_VALUE, Byte.MAX_VALUE);
			case "short" -> integer(Short.MIN_VALUE, Short.MAX_VALUE);
			case "int" -> integer(Integer.MIN_VALUE, Integer.MAX_VALUE);
			case "long" -> integer(Long.MIN_VALUE, Long.MAX_VALUE);
			case "float" -> primitive("Float", float.class);
			case "double" -> primitive("Double", double.class);
			default -> reference(shape);
		};
		return value.named(encode(component.getName()), component.getType(), lookup.unreflect(component.getAccessor()));
	}

	private static CborField primitive(String suffix, Class<?> type) {
		return new CborField(method(CborOutput.class, "write" + suffix, void.class, type),
				nullAsZero(method(CborInput.class, "read" + suffix, type)));
	}

	private static CborField integer(long min, long max) {
		MethodHandle reader = method(CborInput.class, "readInteger", long.class, long.class, long.class);
		return new CborField(method(CborOutput.class, "writeInteger", void.class, long.class),
				nullAsZero(MethodHandles.insertArguments(reader, 1, min, max)));
	}

	private static MethodHandle nullAsZero(MethodHandle reader) {
		return MethodHandles.guardWithTest(method(CborInput.class, "skipNull", boolean.class),
				MethodHandles.empty(reader.type()), reader);
	}

	private static CborField reference(CborShape shape) {
		return new CborField(
				method(CborShape.class, "writeNullable", void.class, CborOutput.class, Object.class).bindTo(shape),
				method(CborShape.class, "readNullable", Object.class, CborInput.class).bindTo(shape));
	}

	/** Return the component whose bare value these handles write and read. */
	private CborField named(byte[] name, Class<?> type, MethodHandle accessor) {
		MethodHandle getter = accessor.asType(MethodType.methodType(this.writer.type().parameterType(1), Object.class));
		MethodHandle typed = MethodHandles.explicitCastArguments(this.reader,
				MethodType.methodType(type, CborInput.class));
		return new CborField(
				after(CborOutput.class, "writeEncoded", name, MethodHandles.filterArguments(this.writer, 1, getter)),
				after(CborInput.class, "require", name, typed));
	}

	private static MethodHandle after(Class<?> owner, String method, byte[] name, MethodHandle value) {
		return MethodHandles.foldArguments(value,
				MethodHandles.insertArguments(method(owner, method, void.class, byte[].class), 1, (Object) name));
	}

	private static byte[] encode(String name) {
		CborOutput out = new CborOutput(64);
		out.writeText(name);
		return ByteBufUtil.getBytes(out.toBuffer());
	}

	private static MethodHandle method(Class<?> owner, String name, Class<?> result, Class<?>... parameters) {
		try {
			return MethodHandles.lookup().findVirtual(owner, name, MethodType.methodType(result, parameters));
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
