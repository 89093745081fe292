package io.rpcnet.internal.check.payload;

import java.lang.reflect.Field;
import java.util.List;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.deser.SettableBeanProperty;

/**
 * Decides whether a field that Jackson does not write is excluded on purpose, by an
 * annotation or a module, or only lacks an accessor.
 */
final class ExcludedFields {

	private ExcludedFields() {
	}

	/** Decide for the field of a property that Jackson reads. */
	static boolean isExcluded(BeanDescription owner, SettableBeanProperty property, Field field) {
		JsonProperty annotation = property.getAnnotation(JsonProperty.class);
		return (annotation != null && annotation.access() == JsonProperty.Access.WRITE_ONLY) || isIgnored(owner, field)
				|| owner.findProperties()
					.stream()
					.anyMatch((each) -> each.getName().equals(property.getName()) && each.couldSerialize());
	}

	/** Decide for a field that Jackson does not read either. */
	static boolean isExcluded(BeanDescription owner, Field field) {
		JsonIgnoreProperties ignored = owner.getClassInfo().getAnnotation(JsonIgnoreProperties.class);
		return isIgnored(owner, field) || MergedAnnotations.from(field).isPresent(JacksonAnnotation.class)
				|| owner.getIgnoredPropertyNames().contains(field.getName())
				|| (ignored != null && List.of(ignored.value()).contains(field.getName()));
	}

	// Jackson does not list a getter that is ignored
	private static boolean isIgnored(BeanDescription owner, Field field) {
		Class<?> type = owner.getBeanClass();
		String name = StringUtils.capitalize(field.getName());
		return field.isAnnotationPresent(JsonIgnore.class) || ClassUtils.hasMethod(type, "get" + name)
				|| ClassUtils.hasMethod(type, "is" + name)
				|| (type.isRecord() && ClassUtils.hasMethod(type, field.getName()));
	}

}
