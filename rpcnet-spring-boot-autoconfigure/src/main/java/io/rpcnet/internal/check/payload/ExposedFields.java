package io.rpcnet.internal.check.payload;

import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.PatternMatchUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

import io.rpcnet.internal.codec.jackson.FieldNames;
import io.rpcnet.internal.codec.jackson.support.Libraries;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.Supertypes;

/**
 * Decides what it means that a field of a class does not arrive. In doubt, a field is not
 * exposed, because that verdict prevents the startup.
 *
 * @param type the class
 * @param creator the constructor or factory method with parameters that creates the
 * receiver's object, or null if it is created without arguments
 * @param setters the setters through which properties arrive
 */
record ExposedFields(Class<?> type, @Nullable Member creator, List<? extends Member> setters) {

	/** Locks, loggers and other tools, which are no content. */
	private static final String[] TOOLS = { "java.util.concurrent.locks.*", "java.util.concurrent.Semaphore", "*Logger",
			"*.Log", "java.time.Clock", "java.text.Format", "java.beans.*" };

	/**
	 * The simple names of annotations for fields that a framework maintains. Most callers
	 * need no version, and JPA rejects an entity that comes back with an older one.
	 */
	private static final Set<String> MANAGED = Set.of("Version", "Transient", "Autowired");

	/** Return whether the receiver's object may have another value in a field. */
	boolean mayDiffer(Field field) {
		if (Supertypes.all(field.getType()).anyMatch((each) -> PatternMatchUtils.simpleMatch(TOOLS, each.getName()))) {
			return false;
		}
		// Lombok caches the result of a lazy getter in such a field
		if (field.getType() == AtomicReference.class
				&& ResolvableType.forField(field).resolveGeneric() == Object.class) {
			return false;
		}
		if (!Modifier.isFinal(field.getModifiers()) || hasParameter(field) || isMutable(field.getType())) {
			return true;
		}
		// A constructor sets a constant or a computed value again
		FieldUse constructors = constructors();
		return constructors.generates(field)
				|| (this.creator == null && field.getDeclaringClass() == this.type && constructors.derives(field));
	}

	/**
	 * Return whether a constructor parameter, a setter or an accessor exposes a field
	 * whose value the receiver cannot restore.
	 */
	boolean isExposed(Field field) {
		if (!FieldNames.isContent(field) || Contract.isOfFramework(field.getDeclaringClass()) || !mayDiffer(field)
				|| Stream.of(field.getAnnotations())
					.anyMatch((each) -> MANAGED.contains(each.annotationType().getSimpleName()))
				|| isRecomputed(field)) {
			return false;
		}
		return hasParameter(field) || publicMethods().anyMatch((method) -> isMutator(method, field))
				|| (publicMethods().anyMatch((method) -> isAccessor(method, field)) && varies(field));
	}

	private boolean isRecomputed(Field field) {
		FieldUse setters = FieldUse.of(this.type, this.setters);
		FieldUse caching = FieldUse.of(this.type, List.of(ClassUtils.getMethod(Object.class, "hashCode"),
				ClassUtils.getMethod(Object.class, "toString")));
		return setters.writes(field) || caching.writes(field) || (isMutable(field.getType()) && setters.reads(field));
	}

	private boolean varies(Field field) {
		FieldUse constructors = constructors();
		if (constructors.generates(field)) {
			return true;
		}
		FieldUse creation = FieldUse.of(this.type,
				(this.creator != null) ? this.creator : ClassUtils.getConstructorIfAvailable(this.type));
		if (isMutable(field.getType()) && constructors.creates(field)) {
			return !creation.reads(field) && !creation.derives(field);
		}
		if (this.creator != null && creation.writes(field)) {
			return false;
		}
		return !constructors.writes(field) || constructors.derives(field)
				|| FieldUse.of(this.type, List.of(ReflectionUtils.getUniqueDeclaredMethods(this.type))).writes(field);
	}

	private FieldUse constructors() {
		return FieldUse.of(this.type, List.of(this.type.getDeclaredConstructors()));
	}

	boolean hasParameter(Field field) {
		return Stream.of(this.type.getDeclaredConstructors())
			.flatMap((constructor) -> Stream.of(constructor.getParameters()))
			.anyMatch((each) -> each.getName().equals(field.getName()) && isRelated(each.getType(), field.getType()));
	}

	private Stream<Method> publicMethods() {
		return Stream.of(this.type.getMethods())
			.filter((method) -> !Modifier.isStatic(method.getModifiers())
					&& !Libraries.contain(method.getDeclaringClass()));
	}

	private static boolean isMutator(Method method, Field field) {
		return method.getParameterCount() == 1 && isRelated(method.getParameterTypes()[0], field.getType())
				&& List.of(field.getName(), "set" + StringUtils.capitalize(field.getName())).contains(method.getName());
	}

	private boolean isAccessor(Method method, Field field) {
		return method.getParameterCount() == 0
				&& (method.getName().equals(field.getName()) || method.getName().matches("(get|is)\\p{Lu}.*"))
				&& isRelated(method.getReturnType(), field.getType()) && FieldUse.of(this.type, method).hasInput(field);
	}

	private static boolean isRelated(Class<?> outside, Class<?> field) {
		return ClassUtils.isAssignable(outside, field) || ClassUtils.isAssignable(field, outside)
				|| outside == Optional.class || (isContainer(outside) && isContainer(field));
	}

	static boolean isContainer(Class<?> type) {
		return type.isArray() || Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
	}

	private static boolean isMutable(Class<?> type) {
		if (type.isPrimitive() || type.isEnum() || Libraries.contain(type)) {
			return isContainer(type) || type.getName().startsWith("java.util.concurrent.atomic.")
					|| Appendable.class.isAssignableFrom(type);
		}
		return isContainer(type)
				|| Stream.of(type.getMethods()).anyMatch((method) -> method.getName().matches("set\\p{Lu}.*"))
				|| Stream.of(type.getFields()).anyMatch((field) -> !Modifier.isFinal(field.getModifiers()));
	}

}
