package io.rpcnet.internal.contract;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

import io.rpcnet.RpcException;

/**
 * A property of a business error.
 *
 * @param name the name, as in the details
 * @param type the type of its values
 * @param getter the method or the public field that has its value
 * @param setter the method or the public field that sets it, or null
 * @param stored whether it has a field; otherwise the exception computes it
 */
public record ErrorProperty(String name, Type type, AccessibleObject getter, @Nullable AccessibleObject setter,
		boolean stored) {

	private static final Pattern GETTER = Pattern.compile("(?:get|is)(\\p{Lu}.*)");

	private static final String IGNORE = "com.fasterxml.jackson.annotation.JsonIgnore";

	private static final Set<String> OF_THROWABLE = Set.of("message", "localizedMessage", "cause", "stackTrace",
			"suppressed");

	/**
	 * Find the properties that the application has given an exception: those with a
	 * getter such as {@code getItem()} or {@code item()}, and public fields.
	 * @return the properties, sorted by name
	 */
	public static List<ErrorProperty> of(Class<?> exception) {
		Map<String, ErrorProperty> found = new TreeMap<>();
		for (Class<?> owner = exception; isOfApplication(owner); owner = owner.getSuperclass()) {
			for (Method method : owner.getDeclaredMethods()) {
				String name = nameOf(method);
				if (name != null && isVisible(method)) {
					found.putIfAbsent(name,
							of(exception, name, method, ResolvableType.forMethodReturnType(method, exception)));
				}
			}
			for (Field field : owner.getDeclaredFields()) {
				if (Modifier.isPublic(field.getModifiers()) && isVisible(field)) {
					found.putIfAbsent(field.getName(),
							of(exception, field.getName(), field, ResolvableType.forField(field, exception)));
				}
			}
		}
		return found.values().stream().filter((property) -> property.isSent(exception)).toList();
	}

	private static boolean isOfApplication(Class<?> owner) {
		return owner != RpcException.class
				&& (!Contract.isOfFramework(owner) || DeclaredError.annotatedClass(owner) != null);
	}

	private static boolean isVisible(Member member) {
		return (member.getModifiers() & (Modifier.STATIC | Modifier.PRIVATE)) == 0 && !member.isSynthetic();
	}

	private static @Nullable String nameOf(Method method) {
		if (method.getParameterCount() > 0 || method.getReturnType() == void.class) {
			return null;
		}
		if (field(method.getDeclaringClass(), method.getName()) != null) {
			return method.getName();
		}
		Matcher getter = GETTER.matcher(method.getName());
		if (!getter.matches()) {
			return null;
		}
		String name = StringUtils.uncapitalize(getter.group(1));
		return (field(method.getDeclaringClass(), name) != null) ? name
				: StringUtils.uncapitalizeAsProperty(getter.group(1));
	}

	private static ErrorProperty of(Class<?> exception, String name, AccessibleObject getter, ResolvableType type) {
		Field field = field(exception, name);
		// Constructors and setters take the value of an Optional, as the field has it
		if (type.toClass() == Optional.class && field != null && field.getType() != Optional.class
				&& !isIgnored(getter)) {
			return of(exception, name, field, ResolvableType.forField(field, exception));
		}
		return new ErrorProperty(name, Objects.requireNonNullElse(SignatureReader.known(type), Class.class), getter,
				setter(exception, name, type.toClass()), field != null);
	}

	private static @Nullable AccessibleObject setter(Class<?> exception, String name, Class<?> type) {
		Field field = field(exception, name);
		boolean open = field != null && Modifier.isPublic(field.getModifiers())
				&& !Modifier.isFinal(field.getModifiers());
		return Stream.of(StringUtils.capitalize(name), name.replaceFirst("^is(?=\\p{Lu})", ""))
			.<AccessibleObject>flatMap(
					(suffix) -> Stream.ofNullable(ReflectionUtils.findMethod(exception, "set" + suffix, type)))
			.findFirst()
			.orElse(open ? field : null);
	}

	/** Return whether the application has excluded a field from the properties. */
	static boolean isExcluded(Class<?> exception, String name) {
		Field field = field(exception, name);
		Method getter = ReflectionUtils.findMethod(exception, "get" + StringUtils.capitalize(name));
		return (getter != null && isIgnored(getter))
				|| (field != null && (isIgnored(field) || Modifier.isTransient(field.getModifiers())));
	}

	private static @Nullable Field field(Class<?> exception, String name) {
		Field field = ReflectionUtils.findField(exception, name);
		return (field != null && isOfApplication(field.getDeclaringClass()) && !Modifier.isStatic(field.getModifiers()))
				? field : null;
	}

	private boolean isSent(Class<?> exception) {
		boolean ignored = isIgnored(this.getter) || isExcluded(exception, this.name);
		return !ignored && !OF_THROWABLE.contains(this.name) && !Throwable.class.isAssignableFrom(rawType());
	}

	private static boolean isIgnored(AnnotatedElement element) {
		return MergedAnnotations.from(element).get(IGNORE).getValue("value", Boolean.class).orElse(false);
	}

	Class<?> rawType() {
		return ResolvableType.forType(this.type).toClass();
	}

	/** Return the value of this property in an exception. Runs application code. */
	public @Nullable Object get(Throwable exception) {
		this.getter.setAccessible(true);
		return (this.getter instanceof Method method) ? ReflectionUtils.invokeMethod(method, exception)
				: ReflectionUtils.getField((Field) this.getter, exception);
	}

	/**
	 * Return whether this property has a value in an exception. Runs application code.
	 */
	public boolean has(Throwable exception, @Nullable Object value) {
		return Objects.deepEquals(get(exception), value);
	}

	/**
	 * Give this property a value through the field that its getter returns, if there is
	 * one. Runs application code.
	 * @param others the properties whose fields must not be tried
	 */
	void restore(Throwable exception, @Nullable Object value, List<ErrorProperty> others) {
		List<Field> fields = new ArrayList<>();
		ReflectionUtils.doWithFields(exception.getClass(), fields::add,
				(field) -> isOfApplication(field.getDeclaringClass()) && !Modifier.isStatic(field.getModifiers())
						&& others.stream().noneMatch((other) -> other != this && other.name.equals(field.getName()))
						&& ClassUtils.isAssignableValue(field.getType(), value) && field.trySetAccessible());
		for (Field field : fields) {
			Object before = ReflectionUtils.getField(field, exception);
			// A getter that only happens to follow the field does not return it
			if (has(exception, before)) {
				ReflectionUtils.setField(field, exception, value);
				if (has(exception, value)) {
					return;
				}
				ReflectionUtils.setField(field, exception, before);
			}
		}
	}

	/** Set this property, if it has a setter. Runs application code. */
	void set(Throwable exception, @Nullable Object value) {
		if (this.setter instanceof Method method) {
			ReflectionUtils.makeAccessible(method);
			ReflectionUtils.invokeMethod(method, exception, value);
		}
		else if (this.setter instanceof Field field) {
			ReflectionUtils.makeAccessible(field);
			ReflectionUtils.setField(field, exception, value);
		}
	}

}
