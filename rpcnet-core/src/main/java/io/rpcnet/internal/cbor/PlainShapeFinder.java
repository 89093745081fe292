package io.rpcnet.internal.cbor;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.springframework.core.NativeDetector;

/**
 * Finds the shapes of scalars, and of records without annotations or anything else that
 * could change what Jackson does. This does not need Jackson, which would load several
 * hundred classes. {@code JacksonShapeFinder} finds the same shapes, and more.
 */
public final class PlainShapeFinder {

	public static final Set<Class<?>> HARMLESS_INTERFACES = Set.of(Comparable.class, java.io.Serializable.class);

	private static final List<String> PROPERTY_PREFIXES = List.of("get", "is", "set");

	private final Map<Class<?>, CborRecord> records = new HashMap<>();

	private PlainShapeFinder() {
	}

	/**
	 * Return the shape of a type, or null if only Jackson can tell.
	 */
	public static @Nullable CborShape find(Type type) {
		// A native image interprets method handles that are not constants, which is slow
		if (NativeDetector.inNativeImage()) {
			return null;
		}
		try {
			return new PlainShapeFinder().shape(type);
		}
		// The type is not plain, or in a closed module
		catch (RuntimeException | IllegalAccessException ex) {
			return null;
		}
	}

	private CborShape shape(Type type) throws IllegalAccessException {
		if (type instanceof Class<?> raw) {
			CborShape scalar = CborScalars.of(raw);
			return (scalar != null) ? scalar : record(raw);
		}
		if (!(type instanceof ParameterizedType generic)) {
			throw UnusualCborException.INSTANCE;
		}
		Type[] arguments = generic.getActualTypeArguments();
		if (generic.getRawType() == List.class || generic.getRawType() == Collection.class) {
			return new CborList(shape(arguments[0]));
		}
		UnusualCborException.require(generic.getRawType() == Map.class && arguments[0] == String.class);
		return new CborMap(shape(arguments[1]));
	}

	private CborRecord record(Class<?> type) throws IllegalAccessException {
		CborRecord known = this.records.get(type);
		if (known != null) {
			return known;
		}
		UnusualCborException.require(isPlain(type));
		CborRecord record = new CborRecord();
		this.records.put(type, record);
		MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
		List<CborField> fields = new ArrayList<>();
		for (RecordComponent component : type.getRecordComponents()) {
			fields.add(CborField.of(component, lookup, shape(component.getGenericType())));
		}
		record.complete(fields, lookup.unreflectConstructor(type.getDeclaredConstructors()[0]),
				IntStream.range(0, fields.size()).toArray());
		return record;
	}

	private static boolean isPlain(Class<?> type) {
		if (!type.isRecord() || type.getTypeParameters().length > 0
				|| !HARMLESS_INTERFACES.containsAll(List.of(type.getInterfaces()))) {
			return false;
		}
		RecordComponent[] components = type.getRecordComponents();
		Constructor<?>[] constructors = type.getDeclaredConstructors();
		return components.length > 0 && components.length <= CborRecord.MAX_FIELDS && constructors.length == 1
				&& isUnannotated(type) && isUnannotated(type.getDeclaredFields()) && isUnannotated(constructors)
				&& isUnannotated(constructors[0].getParameters()) && isUnannotated(components)
				&& isUnannotated(type.getDeclaredMethods())
				&& Arrays.stream(type.getDeclaredMethods()).noneMatch(PlainShapeFinder::definesProperty);
	}

	private static boolean isUnannotated(AnnotatedElement... elements) {
		return Arrays.stream(elements).allMatch((element) -> element.getAnnotations().length == 0);
	}

	// Jackson takes these methods for another property, or for another way to set one
	private static boolean definesProperty(Method method) {
		return PROPERTY_PREFIXES.stream().anyMatch(method.getName()::startsWith);
	}

}
