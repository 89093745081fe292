package io.rpcnet.internal.codec;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import com.fasterxml.jackson.annotation.JsonCreator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.KotlinDetector;
import org.springframework.util.ClassUtils;
import org.springframework.util.NumberUtils;
import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.introspect.AnnotatedWithParams;
import tools.jackson.databind.util.ClassUtil;

import io.rpcnet.internal.codec.jackson.FieldNames;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Warns about beans that change because Jackson prefers their constructor with parameters
 * to the one without. It passes null or zero for a missing field, and repeats what the
 * constructor computes.
 */
final class ImplicitConstructors {

	// Applications configure one logger for all lost content
	private static final Logger logger = LoggerFactory.getLogger(LostContent.class);

	private ImplicitConstructors() {
	}

	/**
	 * Check a class, unless it selects its constructor itself.
	 * @param samples creates an instance without arguments, if that is possible
	 */
	static void check(BeanDescription bean, BeanDeserializerBase reader, Supplier<@Nullable Object> samples) {
		Class<?> type = bean.getBeanClass();
		AnnotatedWithParams creator = reader.getValueInstantiator().getWithArgsCreator();
		if (creator == null || creator.hasAnnotation(JsonCreator.class) || KotlinDetector.isKotlinType(type)) {
			return;
		}
		Object sample = samples.get();
		if (sample == null) {
			return;
		}
		Set<String> lost = new TreeSet<>();
		reader.creatorProperties().forEachRemaining((property) -> {
			Field field = FieldNames.ofProperty(bean, property.getName());
			if (field != null && !Modifier.isFinal(field.getModifiers()) && isInitialized(field, sample)) {
				lost.add(field.getName());
			}
		});
		if (!lost.isEmpty()) {
			StartupWarning.LOST_PROPERTY.reportFor(type.getName(), logger,
					"The fields {} of {} lose their initial values if a payload omits them, because Jackson calls the constructor with parameters. "
							+ "Add @JsonCreator to the no-argument constructor",
					lost, type.getName());
		}
		Set<String> changed = changedAgain(bean, creator, reader);
		if (!changed.isEmpty()) {
			StartupWarning.LOST_PROPERTY.reportFor(type.getName(), logger,
					"The fields {} of {} arrive changed, because Jackson calls the constructor with parameters, which computes them again. "
							+ "Add @JsonCreator to the no-argument constructor",
					changed, type.getName());
		}
	}

	/**
	 * Return the fields that change if the constructor gets back what it has computed.
	 */
	private static Set<String> changedAgain(BeanDescription bean, AnnotatedWithParams creator,
			BeanDeserializerBase reader) {
		@Nullable Object[] arguments = new Object[creator.getParameterCount()];
		Arrays.setAll(arguments, (index) -> probe(creator.getRawParameterType(index)));
		Map<Integer, Field> fields = new HashMap<>();
		reader.creatorProperties().forEachRemaining((property) -> {
			Field field = FieldNames.ofProperty(bean, property.getName());
			if (field != null && arguments[property.getCreatorIndex()] != null) {
				ReflectionUtils.makeAccessible(field);
				fields.put(property.getCreatorIndex(), field);
			}
		});
		try {
			Object sent = creator.call(arguments);
			fields.forEach((index, field) -> arguments[index] = ReflectionUtils.getField(field, sent));
			Object received = creator.call(arguments);
			return fields.values()
				.stream()
				.filter((field) -> !Objects.equals(ReflectionUtils.getField(field, sent),
						ReflectionUtils.getField(field, received)))
				.map(Field::getName)
				.collect(Collectors.toCollection(TreeSet::new));
		}
		catch (Throwable ex) {
			// The constructor rejects these arguments, possibly with an assertion
			return Set.of();
		}
	}

	private static @Nullable Object probe(Class<?> type) {
		Class<?> boxed = ClassUtils.resolvePrimitiveIfNecessary(type);
		if (NumberUtils.STANDARD_NUMBER_TYPES.contains(boxed)) {
			return NumberUtils.convertNumberToTargetClass(1, boxed.asSubclass(Number.class));
		}
		return (type == String.class) ? "a" : type.isPrimitive() ? ClassUtil.defaultValue(type) : null;
	}

	private static boolean isInitialized(Field field, Object sample) {
		ReflectionUtils.makeAccessible(field);
		Object value = ReflectionUtils.getField(field, sample);
		return value != null
				&& !(field.getType().isPrimitive() && value.equals(ClassUtil.defaultValue(field.getType())));
	}

}
