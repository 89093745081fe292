package io.rpcnet.internal.codec.jackson.support;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import com.fasterxml.jackson.annotation.JsonFilter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonView;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.NullValueProvider;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.PropertyValueBuffer;
import tools.jackson.databind.exc.InvalidNullException;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.util.AccessPattern;
import tools.jackson.databind.util.ClassUtil;
import tools.jackson.databind.util.IgnorePropertiesUtil;

/**
 * Finds the primitive constructor parameters that a payload lacks, which Jackson sets to
 * zero or false. Parameters that a sender may omit do not count. In a Kotlin class, a
 * missing parameter is rejected at once, and so is null.
 */
public final class PrimitiveParameters extends ValueDeserializerModifier {

	private static final long serialVersionUID = 1L;

	@Override
	public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription.Supplier description,
			BeanDeserializerBuilder builder) {
		BeanDescription type = description.get();
		List<SettableBeanProperty> expected = new ArrayList<>();
		for (BeanPropertyDefinition property : type.findProperties()) {
			SettableBeanProperty parameter = builder.findProperty(property.getFullName());
			if (parameter != null && parameter.getType().isPrimitive()) {
				boolean sent = parameter.isCreatorProperty() && isAlwaysSent(property, type, config)
						&& parameter.getInjectionDefinition() == null && !hasDefaultValue(parameter);
				if (sent) {
					expected.add(parameter);
				}
				// Only kotlin-reflect reports which parameters have a default value
				if (KotlinDetector.isKotlinReflectPresent() && KotlinDetector.isKotlinType(type.getBeanClass())
						&& parameter.getMetadata().getValueNulls() == null) {
					builder.addOrReplaceProperty(parameter.withNullProvider(new NonNull(parameter, sent)), true);
				}
			}
		}
		if (!expected.isEmpty()) {
			builder.setValueInstantiator(new Instantiator(builder.getValueInstantiator(), expected,
					type.findProperties()
						.stream()
						.filter(BeanPropertyDefinition::couldSerialize)
						.map(BeanPropertyDefinition::getName)
						.collect(Collectors.toSet())));
		}
		return builder;
	}

	private static boolean isAlwaysSent(BeanPropertyDefinition property, BeanDescription type,
			DeserializationConfig config) {
		AnnotatedClass annotated = type.getClassInfo();
		JsonInclude.Include rule = type
			.findPropertyInclusion(config.getDefaultInclusion(type.getBeanClass(), property.getRawPrimaryType()))
			.withOverrides(
					config.getAnnotationIntrospector().findPropertyInclusion(config, property.getPrimaryMember()))
			.getValueInclusion();
		JsonIgnoreProperties.Value ignored = config.getDefaultPropertyIgnorals(type.getBeanClass(), annotated);
		JsonIncludeProperties.Value included = config.getDefaultPropertyInclusions(type.getBeanClass(), annotated);
		// A view also omits the properties that have no annotation
		boolean filtered = annotated.hasAnnotation(JsonFilter.class) || annotated.hasAnnotation(JsonView.class)
				|| type.findProperties().stream().anyMatch((each) -> each.findViews() != null);
		return property.couldSerialize() && !filtered && rule != JsonInclude.Include.NON_DEFAULT
				&& rule != JsonInclude.Include.CUSTOM
				&& !IgnorePropertiesUtil.shouldIgnore(property.getName(),
						(ignored != null) ? ignored.getIgnored() : null,
						(included != null) ? included.getIncluded() : null);
	}

	private static boolean hasDefaultValue(SettableBeanProperty parameter) {
		if (!(parameter.getMember().getMember() instanceof Executable creator)
				|| !KotlinDetector.isKotlinType(creator.getDeclaringClass())) {
			return false;
		}
		// With a value class, Kotlin describes a synthetic twin of the constructor
		Constructor<?> primary = BeanUtils.findPrimaryConstructor(creator.getDeclaringClass());
		boolean twin = primary != null && primary.isSynthetic() && Modifier.isPrivate(creator.getModifiers())
				&& primary.getParameterCount() == creator.getParameterCount() + 1;
		return MethodParameter.forExecutable((primary != null && twin) ? primary : creator, parameter.getCreatorIndex())
			.isOptional();
	}

	/** Return whether a property is a primitive of Kotlin that a payload must have. */
	public static boolean isRequired(SettableBeanProperty property) {
		return property.getNullValueProvider() instanceof NonNull nulls && nulls.required();
	}

	/** Return the instantiator that creates the objects for another one. */
	public static ValueInstantiator unwrap(ValueInstantiator instantiator) {
		return (instantiator instanceof Instantiator own) ? own.standard() : instantiator;
	}

	/**
	 * Find the parameter for which an unknown field may have been meant.
	 * @param type the class of the object that has just been created
	 * @param value is at the value of the field
	 * @return the name of a missing parameter for that kind of value, or null
	 */
	public static @Nullable String findMissing(DeserializationContext context, Class<?> type, String field,
			JsonParser value) {
		if (context.getAttribute(type) instanceof Incomplete object && !object.written().contains(field)) {
			for (SettableBeanProperty parameter : object.expected()) {
				if (!object.received().hasParameter(parameter) && isOfKind(value, parameter, context)) {
					return parameter.getName();
				}
			}
		}
		return null;
	}

	private static boolean isOfKind(JsonParser value, SettableBeanProperty parameter, DeserializationContext context) {
		Class<?> type = parameter.getType().getRawClass();
		if (value.hasToken(JsonToken.VALUE_STRING)) {
			return (type == char.class) ? value.getStringLength() == 1
					: parameter.findPropertyFormat(context.getConfig(), type).getShape() == JsonFormat.Shape.STRING;
		}
		return (type == boolean.class) ? value.currentToken().isBoolean()
				: type != char.class && value.currentToken().isNumeric();
	}

	/**
	 * Records what the last object of a class has lacked. Jackson reports the unknown
	 * fields of an object after it has created the object.
	 */
	private static final class Instantiator extends ValueInstantiator.Delegating {

		private final List<SettableBeanProperty> expected;

		private final Set<String> written;

		private Instantiator(ValueInstantiator standard, List<SettableBeanProperty> expected, Set<String> written) {
			super(standard);
			this.expected = expected;
			this.written = written;
		}

		private ValueInstantiator standard() {
			return delegate();
		}

		@Override
		public @Nullable Object createFromObjectWith(DeserializationContext context, SettableBeanProperty[] parameters,
				PropertyValueBuffer received) {
			boolean complete = true;
			for (int i = 0; i < this.expected.size(); i++) {
				complete &= received.hasParameter(this.expected.get(i));
			}
			Object created = super.createFromObjectWith(context, parameters, received);
			if (created != null) {
				context.setAttribute(created.getClass(),
						complete ? null : new Incomplete(this.expected, this.written, received));
			}
			return created;
		}

	}

	private record NonNull(SettableBeanProperty parameter, boolean required) implements NullValueProvider {

		@Override
		public Object getNullValue(DeserializationContext context) {
			throw InvalidNullException.from(context, this.parameter.getFullName(), this.parameter.getType());
		}

		@Override
		public Object getAbsentValue(DeserializationContext context) {
			return this.required ? getNullValue(context)
					: ClassUtil.defaultValue(this.parameter.getType().getRawClass());
		}

		@Override
		public AccessPattern getNullAccessPattern() {
			return AccessPattern.DYNAMIC;
		}

	}

	private record Incomplete(List<SettableBeanProperty> expected, Set<String> written, PropertyValueBuffer received) {

	}

}
