package io.rpcnet.internal.codec.jackson;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import org.jspecify.annotations.Nullable;
import org.springframework.core.KotlinDetector;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.AccessorNamingStrategy;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.DefaultAccessorNamingStrategy;

/**
 * Also accepts getters and setters in which a small letter follows the prefix, such as
 * {@code getaCount}, if there is a field of that name. Editors generate them for a field
 * that is called {@code aCount}, and Jackson 3 ignores them.
 */
public final class FieldNames extends DefaultAccessorNamingStrategy.Provider {

	private static final long serialVersionUID = 1L;

	@Override
	public AccessorNamingStrategy forPOJO(MapperConfig<?> config, AnnotatedClass type) {
		return new Strategy(config, type, this);
	}

	/**
	 * Return the field that holds the value of a property, if it belongs to the content
	 * of an object.
	 * @param name the name of the property in a payload, which an annotation or a naming
	 * strategy may have changed
	 * @return the field, or null if there is none, or a static or transient one
	 */
	public static @Nullable Field ofProperty(BeanDescription owner, String name) {
		List<BeanPropertyDefinition> properties = owner.findProperties();
		Stream<String> own = properties.stream()
			.filter((property) -> property.getName().equals(name))
			.flatMap(FieldNames::candidates);
		// A getter may be renamed after its field, unless that field is another property
		boolean taken = properties.stream().anyMatch((property) -> property.getInternalName().equals(name));
		return Stream.concat(own, taken ? Stream.empty() : Stream.of(name))
			.map((candidate) -> find(owner.getBeanClass(), candidate))
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(null);
	}

	// Jackson calls the properties of 'eMail' and 'isOpen' 'EMail' and 'open'
	private static Stream<String> candidates(BeanPropertyDefinition property) {
		String name = property.getInternalName();
		return Stream.of(name, StringUtils.uncapitalize(name),
				(property.getRawPrimaryType() == boolean.class) ? "is" + StringUtils.capitalize(name) : name);
	}

	/**
	 * Return the field with a name, if it belongs to the content of an object.
	 * @return the field, or null if there is none, or a static or transient one
	 */
	static @Nullable Field find(Class<?> type, String name) {
		Field field = ReflectionUtils.findField(type, name);
		return (field != null && isContent(field)) ? field : null;
	}

	/** Return whether a field belongs to the content of an object. */
	public static boolean isContent(Field field) {
		return !field.isSynthetic() && (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0;
	}

	/**
	 * Return the property of a field or of a constructor's parameter. Editors and Lombok
	 * call a flag {@code isOpen} there and in its getter, but Jackson calls the property
	 * {@code open}.
	 */
	static String ofMember(AnnotatedMember member, String name) {
		Class<?> type = member.getDeclaringClass();
		boolean flag = member.getRawType() == boolean.class && name.matches("is\\p{Lu}.*") && !type.isRecord()
				&& !KotlinDetector.isKotlinType(type);
		return (flag && ClassUtils.hasMethod(type, name) && !ClassUtils.hasMethod(type, "getI" + name.substring(1)))
				? StringUtils.uncapitalize(name.substring(2)) : name;
	}

	private static final class Strategy extends DefaultAccessorNamingStrategy {

		private Strategy(MapperConfig<?> config, AnnotatedClass type, FieldNames names) {
			super(config, type, names._setterPrefix, names._getterPrefix, names._isGetterPrefix,
					names._baseNameValidator);
		}

		// Other fields are properties of their own, under their whole name
		@Override
		public String modifyFieldName(AnnotatedField field, String name) {
			boolean hidden = !field.isPublic() && isContent(field.getAnnotated()) && field.annotations()
				.noneMatch((each) -> each.annotationType().isAnnotationPresent(JacksonAnnotation.class));
			return hidden ? ofMember(field, name) : name;
		}

		@Override
		protected @Nullable String stdManglePropertyName(String method, int offset) {
			String name = super.stdManglePropertyName(method, offset);
			String exact = method.substring(offset);
			return (name == null && !exact.isEmpty() && find(this._forClass.getRawType(), exact) != null) ? exact
					: name;
		}

	}

}
