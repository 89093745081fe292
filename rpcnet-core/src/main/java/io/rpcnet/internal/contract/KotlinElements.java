package io.rpcnet.internal.contract;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;

import kotlin.jvm.JvmClassMappingKt;
import kotlin.reflect.KClass;
import kotlin.reflect.KFunction;
import kotlin.reflect.KParameter;
import kotlin.reflect.KType;
import kotlin.reflect.jvm.ReflectJvmMapping;
import org.jspecify.annotations.Nullable;

/**
 * What Kotlin declares about the elements of a collection or an array, or about the
 * values of a map.
 *
 * @param nonNull whether their type forbids null
 * @param nested the same for their own elements, or null if they have none
 */
public record KotlinElements(boolean nonNull, @Nullable KotlinElements nested) {

	/**
	 * Describe a parameter, or return null if it has no elements. Needs kotlin-reflect.
	 * @param published whether to describe the items of a stream instead
	 */
	static @Nullable KotlinElements of(Method method, int position, boolean published) {
		KFunction<?> function = ReflectJvmMapping.getKotlinFunction(method);
		if (function == null) {
			return null;
		}
		List<KParameter> parameters = function.getParameters()
			.stream()
			.filter((each) -> each.getKind() != KParameter.Kind.INSTANCE)
			.toList();
		KType type = parameters.get(position).getType();
		return published ? ofItem(type) : of(type);
	}

	private static @Nullable KotlinElements ofItem(KType publisher) {
		KType item = (publisher.getArguments().size() == 1) ? publisher.getArguments().get(0).getType() : null;
		return (item != null) ? of(item) : null;
	}

	/**
	 * Describe the results of a function, as if they were the elements of its calls.
	 * @param published whether a future or a publisher delivers them, which may be empty
	 */
	static @Nullable KotlinElements ofResults(Method method, boolean published) {
		KFunction<?> function = ReflectJvmMapping.getKotlinFunction(method);
		KType returned = (function != null) ? function.getReturnType() : null;
		if (returned == null || !published) {
			return (returned != null) ? ofElement(returned) : null;
		}
		return new KotlinElements(false, ofItem(returned));
	}

	private static KotlinElements ofElement(KType element) {
		// A value class may stand for null
		return new KotlinElements(
				!element.isMarkedNullable() && element.getClassifier() instanceof KClass<?> kotlin && !kotlin.isValue(),
				of(element));
	}

	private static @Nullable KotlinElements of(KType type) {
		if (!(type.getClassifier() instanceof KClass<?> kotlin) || type.getArguments().isEmpty()) {
			return null;
		}
		Class<?> raw = JvmClassMappingKt.getJavaClass(kotlin);
		// The type arguments of an application's class may have another meaning
		boolean container = raw.isArray() || (raw.getName().startsWith("java.")
				&& (Iterable.class.isAssignableFrom(raw) || Map.class.isAssignableFrom(raw)));
		KType element = type.getArguments().get(type.getArguments().size() - 1).getType();
		return (container && element != null) ? ofElement(element) : null;
	}

	/** Return whether a container has null only where its type allows that. */
	public boolean accepts(@Nullable Object container) {
		if (container instanceof List<?> list && container instanceof RandomAccess) {
			for (int i = 0; i < list.size(); i++) {
				if (!acceptsElement(list.get(i))) {
					return false;
				}
			}
			return true;
		}
		Object elements = (container instanceof Map<?, ?> map) ? map.values()
				: (container instanceof Object[] array) ? Arrays.asList(array) : container;
		if (elements instanceof Collection<?> all) {
			for (Object element : all) {
				if (!acceptsElement(element)) {
					return false;
				}
			}
		}
		return true;
	}

	/**
	 * Return whether an element is null, or contains null, only where that is allowed.
	 */
	public boolean acceptsElement(@Nullable Object element) {
		return (element != null) ? this.nested == null || this.nested.accepts(element) : !this.nonNull;
	}

}
