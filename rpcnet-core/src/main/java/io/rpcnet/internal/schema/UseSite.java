package io.rpcnet.internal.schema;

import java.lang.reflect.AnnotatedArrayType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.AnnotatedTypeVariable;
import java.lang.reflect.AnnotatedWildcardType;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

import com.fasterxml.jackson.annotation.JsonFormat;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;
import org.springframework.core.KotlinDetector;
import org.springframework.core.Nullness;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedParameter;

import io.rpcnet.internal.contract.Contract;

/**
 * What the declaration of a parameter, a result, a property or an element adds to its
 * type.
 *
 * @param nullness whether the value is declared as nullable or non-null
 * @param annotated the type with the annotations of its type arguments, or null
 * @param nullMarked whether the declaration is in the scope of {@code @NullMarked}
 * @param member the property, whose annotations may change how the value is written
 * @param format the {@code @JsonFormat} of the property
 * @param constraints the validation constraints
 */
record UseSite(Nullness nullness, @Nullable AnnotatedType annotated, boolean nullMarked,
		@Nullable AnnotatedMember member, JsonFormat.Value format, Constraints constraints) {

	static final UseSite UNSPECIFIED = new UseSite(Nullness.UNSPECIFIED, null, false, null, JsonFormat.Value.empty(),
			Constraints.NONE);

	static UseSite of(Parameter parameter) {
		return of(parameter.getDeclaringExecutable(), parameter.getAnnotatedType(),
				() -> Nullness.forParameter(parameter));
	}

	/**
	 * Return the site of a field, or of the result of a method.
	 */
	static UseSite of(@Nullable Object member) {
		if (member instanceof Method method) {
			return of(method, method.getAnnotatedReturnType(), () -> Nullness.forMethodReturnType(method));
		}
		return (member instanceof Field field) ? of(field, field.getAnnotatedType(), () -> Nullness.forField(field))
				: UNSPECIFIED;
	}

	static UseSite ofProperty(@Nullable AnnotatedMember member, JsonFormat.Value format) {
		UseSite site;
		if (member instanceof AnnotatedParameter parameter
				&& parameter.getOwner().getMember() instanceof Executable creator) {
			site = of(creator.getParameters()[parameter.getIndex()]);
		}
		else if (member != null && member.getMember() instanceof Method setter && setter.getParameterCount() == 1) {
			site = of(setter.getParameters()[0]);
		}
		else {
			site = of((member != null) ? member.getMember() : null);
		}
		return new UseSite(site.nullness, site.annotated, site.nullMarked, member, format, Constraints.NONE);
	}

	private static <M extends Member & AnnotatedElement> UseSite of(M owner, AnnotatedType type,
			Supplier<Nullness> nullness) {
		boolean kotlin = KotlinDetector.isKotlinType(owner.getDeclaringClass());
		return new UseSite(Contract.showsNullness(owner.getDeclaringClass()) ? nullness.get() : Nullness.UNSPECIFIED,
				type, !kotlin && isNullMarked(owner), null, JsonFormat.Value.empty(), Constraints.NONE);
	}

	private static <M extends Member & AnnotatedElement> boolean isNullMarked(M member) {
		List<AnnotatedElement> scopes = new ArrayList<>(List.of(member));
		for (Class<?> type = member.getDeclaringClass(); type != null; type = type.getEnclosingClass()) {
			scopes.add(type);
		}
		scopes.add(member.getDeclaringClass().getPackage());
		return scopes.stream()
			.filter((scope) -> scope.isAnnotationPresent(NullMarked.class)
					|| scope.isAnnotationPresent(NullUnmarked.class))
			.findFirst()
			.filter((scope) -> scope.isAnnotationPresent(NullMarked.class))
			.isPresent();
	}

	boolean has(JsonFormat.Feature feature) {
		return Boolean.TRUE.equals(this.format.getFeature(feature));
	}

	UseSite with(Nullness other) {
		return new UseSite(other, this.annotated, this.nullMarked, this.member, this.format, this.constraints);
	}

	UseSite with(Constraints other) {
		return new UseSite(this.nullness, this.annotated, this.nullMarked, this.member, this.format, other);
	}

	/**
	 * Return the site of the value in an {@code Optional}.
	 */
	UseSite unwrapped() {
		UseSite content = content();
		return new UseSite(Nullness.NULLABLE, content.annotated, this.nullMarked, this.member, this.format,
				this.constraints.unwrapped());
	}

	/**
	 * Return the site of the elements of a container, or of the values of a map.
	 */
	UseSite content() {
		AnnotatedType content = null;
		if (this.annotated instanceof AnnotatedArrayType array) {
			content = array.getAnnotatedGenericComponentType();
		}
		else if (this.annotated instanceof AnnotatedParameterizedType generic) {
			AnnotatedType[] arguments = generic.getAnnotatedActualTypeArguments();
			content = (arguments.length > 0) ? arguments[arguments.length - 1] : null;
		}
		return new UseSite((content != null) ? nullness(content) : Nullness.UNSPECIFIED, content, this.nullMarked, null,
				this.format, this.constraints.ofContent());
	}

	// Spring's Nullness does not read type arguments
	private Nullness nullness(AnnotatedType type) {
		if (has(type, "Nullable")) {
			return Nullness.NULLABLE;
		}
		boolean inferred = type instanceof AnnotatedTypeVariable || type instanceof AnnotatedWildcardType;
		return (has(type, "NonNull") || (this.nullMarked && !inferred)) ? Nullness.NON_NULL : Nullness.UNSPECIFIED;
	}

	private static boolean has(AnnotatedType type, String annotation) {
		return Arrays.stream(type.getAnnotations())
			.anyMatch((found) -> found.annotationType().getSimpleName().equals(annotation));
	}

}
