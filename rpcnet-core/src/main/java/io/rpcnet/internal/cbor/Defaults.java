package io.rpcnet.internal.cbor;

import java.lang.reflect.Array;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

import org.jspecify.annotations.Nullable;

/**
 * The values of parameters and fields that the other side did not send.
 */
public final class Defaults {

	private static final Map<Class<?>, Object> EMPTY = Map.of(Optional.class, Optional.empty(), OptionalInt.class,
			OptionalInt.empty(), OptionalLong.class, OptionalLong.empty(), OptionalDouble.class,
			OptionalDouble.empty());

	private Defaults() {
	}

	/**
	 * Return the default value of a type.
	 * @param type the type
	 * @return zero or false for a primitive, the empty instance for {@code Optional},
	 * {@code OptionalInt}, {@code OptionalLong} and {@code OptionalDouble}, otherwise
	 * null
	 */
	public static @Nullable Object of(Class<?> type) {
		if (type.isPrimitive() && type != void.class) {
			return Array.get(Array.newInstance(type, 1), 0);
		}
		return EMPTY.get(type);
	}

}
