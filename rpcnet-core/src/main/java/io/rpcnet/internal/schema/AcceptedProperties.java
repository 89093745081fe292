package io.rpcnet.internal.schema;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.AbstractDeserializer;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.util.ClassUtil;

import io.rpcnet.internal.codec.jackson.support.JacksonInternals;

/**
 * The properties that Jackson's deserializer accepts for a class.
 */
final class AcceptedProperties {

	private final ObjectMapper mapper;

	private final DeserializationContext context;

	private final JavaType type;

	private final @Nullable ValueDeserializer<?> deserializer;

	private final Map<String, SettableBeanProperty> properties = new LinkedHashMap<>();

	/** Includes the properties of {@code @JsonUnwrapped} values. */
	private final Set<String> names = new HashSet<>();

	AcceptedProperties(ObjectMapper mapper, JavaType type) {
		this.mapper = mapper;
		this.context = JacksonInternals.deserializationContext(mapper);
		this.type = type;
		this.deserializer = find();
		if (this.deserializer instanceof BeanDeserializerBase bean && isKnown()) {
			bean.collectAllPropertyNamesTo(this.names);
			bean.properties().forEachRemaining((property) -> {
				if (property.isIgnorable() || property.isInjectionOnly()) {
					this.names.remove(property.getName());
				}
				else {
					this.properties.put(property.getName(), property);
				}
			});
		}
	}

	private @Nullable ValueDeserializer<?> find() {
		try {
			ValueDeserializer<?> found = this.context.findContextualValueDeserializer(this.type, null);
			while (found instanceof DelegatingDeserializer) {
				found = found.getDelegatee();
			}
			return found;
		}
		catch (JacksonException | StackOverflowError ex) {
			// A result need not be readable here, because callers may declare another
			// class. The stack overflows for a type with ever longer type parameters
			return null;
		}
	}

	/**
	 * Return whether the class is deserialized from its properties.
	 */
	boolean isKnown() {
		return this.deserializer instanceof BeanDeserializerBase bean && !isCustom()
				&& (bean.getValueInstantiator().canCreateUsingDefault()
						|| bean.getValueInstantiator().canCreateFromObjectWith());
	}

	/**
	 * Return whether code of the application decides what is accepted.
	 */
	boolean isCustom() {
		return (this.deserializer instanceof BeanDeserializerBase bean)
				? bean.getValueInstantiator().canCreateUsingDelegate()
				: this.deserializer != null && !(this.deserializer instanceof AbstractDeserializer);
	}

	/**
	 * Return whether code of the application decides what is accepted for a property.
	 */
	boolean isCustom(SettableBeanProperty property) {
		AnnotationIntrospector annotations = this.context.getAnnotationIntrospector();
		DeserializationConfig config = this.context.getConfig();
		AnnotatedMember member = property.getMember();
		return member != null && (annotations.findDeserializer(config, member) != null
				|| annotations.findContentDeserializer(config, member) != null
				|| annotations.findDeserializationConverter(config, member) != null
				|| annotations.findDeserializationContentConverter(config, member) != null);
	}

	boolean ignores(String name) {
		return isKnown() && !this.names.contains(name) && !acceptsAnyName();
	}

	boolean acceptsAnyName() {
		return this.deserializer instanceof BeanDeserializerBase bean && bean.hasAnySetter();
	}

	Map<String, SettableBeanProperty> byName() {
		return this.properties;
	}

	List<String> aliases(SettableBeanProperty property) {
		return property.findAliases(this.context.getConfig()).stream().map(PropertyName::getSimpleName).toList();
	}

	boolean isCaseInsensitive() {
		return this.deserializer instanceof BeanDeserializerBase bean && bean.isCaseInsensitive();
	}

	/**
	 * Return whether a property gets another value than null or zero if it is missing.
	 * This creates an instance without any property, and runs the getter.
	 */
	boolean isInitialized(AnnotatedMember getter) {
		try {
			Object value = getter.getValue(this.mapper.readValue("{}", this.type));
			return value != null && !(getter.getRawType().isPrimitive()
					&& value.equals(ClassUtil.defaultValue(getter.getRawType())));
		}
		catch (RuntimeException ex) {
			// For example, the constructor rejects missing values
			return false;
		}
	}

}
