package io.rpcnet.internal.contract;

import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Lists a type together with its supertypes.
 */
public final class Supertypes {

	private Supertypes() {
	}

	/** Return a type and its superclasses, the nearest first. */
	public static Stream<Class<?>> classes(Class<?> type) {
		return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass);
	}

	/**
	 * Return a type, its interfaces and its superclasses except {@link Object}, in the
	 * order in which Spring searches them for annotations.
	 */
	public static Stream<Class<?>> all(Class<?> type) {
		return classes(type).filter((each) -> each != Object.class)
			.flatMap((each) -> Stream.concat(Stream.of(each), Stream.of(each.getInterfaces()).flatMap(Supertypes::all)))
			.distinct();
	}

	/** Return {@link #all} types, each followed by its Jackson mix-in if it has one. */
	public static Stream<Class<?>> withMixIns(Class<?> type, Function<Class<?>, @Nullable Class<?>> mixIns) {
		return all(type).flatMap((each) -> Stream.concat(Stream.of(each), Stream.ofNullable(mixIns.apply(each))));
	}

}
