package io.rpcnet.internal.codec;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.ser.PropertyWriter;

import io.rpcnet.internal.codec.jackson.FieldNames;
import io.rpcnet.internal.codec.jackson.support.LostProperties;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Warns about the fields of a bean that Jackson neither writes nor reads, because they
 * have no accessor that it recognizes.
 */
final class InaccessibleFields {

	private InaccessibleFields() {
	}

	/**
	 * Check a class.
	 * @param unset the fields that Jackson does not set
	 * @param written the properties that it writes
	 */
	static void check(BeanDescription bean, Set<Field> unset, Collection<PropertyWriter> written,
			BeanDeserializerBase reader) {
		Class<?> type = bean.getBeanClass();
		List<Field> suspects = new ArrayList<>(unset);
		suspects.removeIf((field) -> !FieldNames.isContent(field) || ExcludedFields.isExcluded(bean, field)
				|| mayBeComputed(field, reader));
		for (PropertyWriter property : written) {
			if (!suspects.isEmpty()) {
				Predicate<String> inputs = GetterInputs.of(property.getMember().getMember(), type);
				suspects.removeIf((field) -> inputs.test(field.getName()));
			}
		}
		LostProperties lost = new LostProperties();
		suspects.forEach((field) -> lost.add(field.getName(), "there is neither a getter nor a setter",
				"Add @JsonProperty to the field, or @JsonIgnore if the receiver does not need it"));
		lost.report(StartupWarning.LOST_PROPERTY, type);
	}

	// The constructor sets a final field again, but a collection may be filled later
	private static boolean mayBeComputed(Field field, BeanDeserializerBase reader) {
		return Modifier.isFinal(field.getModifiers()) && reader.getValueInstantiator().canCreateFromObjectWith()
				&& !Collection.class.isAssignableFrom(field.getType()) && !Map.class.isAssignableFrom(field.getType());
	}

}
