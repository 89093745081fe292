package io.rpcnet.internal.contract;

import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ClassUtils;

/**
 * The constructor that rebuilds a business error from its message and its properties.
 *
 * @param constructor the constructor
 * @param names the name of each parameter
 */
public record ErrorConstructor(Constructor<?> constructor, List<String> names) {

	private static final String MESSAGE = "message";

	/**
	 * Choose the constructor that takes the most properties, and if possible the message.
	 * @throws IllegalArgumentException if no constructor can rebuild the exception
	 */
	static ErrorConstructor find(Class<?> exception, List<ErrorProperty> properties) {
		List<ErrorConstructor> candidates = Arrays.stream(exception.getDeclaredConstructors())
			.filter((constructor) -> !constructor.isSynthetic())
			.sorted(Comparator.comparing(Constructor::toGenericString))
			.map((constructor) -> new ErrorConstructor(constructor, names(constructor, properties)))
			.sorted(Comparator.comparingLong((ErrorConstructor candidate) -> -candidate.count(properties))
				.thenComparing((candidate) -> !candidate.takesMessage())
				.thenComparingInt((candidate) -> candidate.constructor().getParameterCount()))
			.toList();
		return candidates.stream()
			.filter((candidate) -> candidate.obstacle(properties) == null)
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException(candidates.get(0).obstacle(properties)));
	}

	private static List<String> names(Constructor<?> constructor, List<ErrorProperty> properties) {
		try {
			return Arrays.stream(BeanUtils.getParameterNames(constructor)).map(String::valueOf).toList();
		}
		catch (IllegalStateException ex) {
			boolean onlyMessage = properties.isEmpty()
					&& Arrays.equals(constructor.getParameterTypes(), new Class<?>[] { String.class });
			return onlyMessage ? List.of(MESSAGE) : List.of();
		}
	}

	private long count(List<ErrorProperty> properties) {
		return properties.stream().map(ErrorProperty::name).filter(this.names::contains).count();
	}

	boolean takesMessage() {
		return this.names.contains(MESSAGE);
	}

	private @Nullable String obstacle(List<ErrorProperty> properties) {
		Class<?>[] types = this.constructor.getParameterTypes();
		if (this.names.size() != types.length) {
			return "the names of its constructor parameters are unknown. Compile the class with '-parameters'";
		}
		for (int i = 0; i < types.length; i++) {
			if (!isSupplied(this.names.get(i), types[i], properties)) {
				return ("its constructor parameter '%s' is not 'message', and has no getter of the same name and type. "
						+ "Add the getter, or a constructor without this parameter")
					.formatted(this.names.get(i));
			}
		}
		return properties.stream()
			.filter((property) -> property.stored() && property.setter() == null
					&& !this.names.contains(property.name()))
			.map((property) -> ("no constructor sets its property '%s' together with the others. Add a constructor "
					+ "parameter or a setter of this name, or make the field transient")
				.formatted(property.name()))
			.findFirst()
			.orElse(null);
	}

	private static boolean isSupplied(String name, Class<?> type, List<ErrorProperty> properties) {
		if (name.equals(MESSAGE)) {
			return type.isAssignableFrom(String.class);
		}
		// A cause is never sent, so its parameter receives null
		return Throwable.class.isAssignableFrom(type) || properties.stream()
			.anyMatch((property) -> property.name().equals(name) && ClassUtils.isAssignable(type, property.rawType()));
	}

	/**
	 * Call the constructor. Runs application code.
	 * @param values the properties by name. A missing one is null, 0 or false
	 */
	Throwable call(@Nullable String message, Map<String, @Nullable Object> values) {
		Object[] arguments = this.names.stream()
			.map((name) -> name.equals(MESSAGE) ? message : values.get(name))
			.toArray();
		return (Throwable) BeanUtils.instantiateClass(this.constructor, arguments);
	}

}
