package io.rpcnet.internal.codec;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.AbstractDeserializer;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.jdk.ArrayBlockingQueueDeserializer;
import tools.jackson.databind.deser.std.ContainerDeserializerBase;
import tools.jackson.databind.deser.std.ReferenceTypeDeserializer;
import tools.jackson.databind.deser.std.StdConvertingDeserializer;
import tools.jackson.databind.exc.InvalidDefinitionException;

import io.rpcnet.internal.codec.jackson.FieldNames;
import io.rpcnet.internal.codec.jackson.OrderedCollections;
import io.rpcnet.internal.codec.jackson.SealedSerializers;
import io.rpcnet.internal.codec.jackson.support.JacksonInternals;
import io.rpcnet.internal.codec.jackson.support.Libraries;
import io.rpcnet.internal.codec.jackson.time.LegacyTime;
import io.rpcnet.internal.contract.Contract;

/**
 * Finds out why Jackson cannot read or write any value of a type that it accepts. Jackson
 * itself reports this only when there is a value, and its message may quote the value.
 */
public final class UnusableTypes {

	private final DeserializationContext context;

	private final Set<JavaType> seen = new HashSet<>();

	private UnusableTypes(DeserializationContext context) {
		this.context = context;
	}

	/**
	 * Return why values of a type cannot be written, or null.
	 */
	static @Nullable String whyUnwritable(ObjectMapper mapper, JavaType type) {
		try {
			if (type.isContainerType() || type.isReferenceType()) {
				return whyUnwritable(mapper, type.getContentType());
			}
			return (!SealedSerializers.handles(type) && isMute(JacksonInternals.serializationContext(mapper), type))
					? "%s has no getters, so its values would be lost. %s".formatted(JacksonFormat.display(type),
							Replacements.ofClass(type.getRawClass(), "Make it a record, or add getters"))
					: null;
		}
		catch (RuntimeException ex) {
			return reason(ex);
		}
	}

	// Jackson writes such a value as an object without fields, and reports nothing
	private static boolean isMute(SerializationContext context, JavaType type) {
		return JacksonInternals.writesNothing(context.findRootValueSerializer(type)) && type.isConcrete()
				&& !Libraries.contain(type.getRawClass()) && holdsValues(type.getRawClass());
	}

	private static boolean holdsValues(Class<?> type) {
		List<Field> values = new ArrayList<>();
		ReflectionUtils.doWithFields(type, values::add, FieldNames::isContent);
		// An annotation may ignore the field
		return !values.isEmpty() && values.stream().allMatch((field) -> field.getAnnotations().length == 0);
	}

	/**
	 * Return why values of a type, or values in them, cannot be read, or null.
	 */
	public static @Nullable String whyUnreadable(ObjectMapper mapper, JavaType type) {
		return new UnusableTypes(JacksonInternals.deserializationContext(mapper)).whyUnreadable(type);
	}

	private @Nullable String whyUnreadable(JavaType type) {
		try {
			return obstacle(this.context.findRootValueDeserializer(type), type);
		}
		catch (RuntimeException ex) {
			return reason(ex);
		}
	}

	private static @Nullable String reason(RuntimeException failure) {
		if (failure instanceof InvalidDefinitionException known && known.getType() != null
				&& known.getOriginalMessage().contains(JacksonFailures.NO_KEY_DESERIALIZER)) {
			return "%s cannot be the key of a map. Use a string, a number or an enum as the key, or a list of records instead of the map"
				.formatted(JacksonFormat.display(known.getType()));
		}
		// Other exceptions do not show that values cannot be read or written
		return (failure instanceof JacksonException known) ? known.getOriginalMessage() : null;
	}

	private @Nullable String obstacle(@Nullable ValueDeserializer<?> deserializer, JavaType type) {
		String obstacle = find(deserializer, type);
		String replacement = (obstacle != null) ? Replacements.known(type.getRawClass()) : null;
		return (replacement != null)
				? "Jackson cannot create a %s. %s".formatted(JacksonFormat.display(type), replacement) : obstacle;
	}

	// A module or an annotation that can create values replaces these deserializers
	private @Nullable String find(@Nullable ValueDeserializer<?> deserializer, JavaType type) {
		if (deserializer instanceof OrderedCollections.Deserializer) {
			return find(deserializer.getDelegatee(), type);
		}
		if (deserializer instanceof StdConvertingDeserializer && type.containedTypeCount() == 1
				&& Contract.isOfFramework(type.getRawClass())) {
			// The content of a page
			return whyUnreadable(type.containedType(0));
		}
		if (deserializer instanceof AbstractDeserializer) {
			return abstractType(type);
		}
		if (deserializer instanceof BeanDeserializerBase bean) {
			return canCreate(bean.getValueInstantiator(), type) ? obstacle(bean, type) : unmakeable(type);
		}
		if (deserializer instanceof ContainerDeserializerBase<?> container) {
			ValueInstantiator instantiator = container.getValueInstantiator();
			if (instantiator != null && !instantiator.canInstantiate()
					&& !(deserializer instanceof ArrayBlockingQueueDeserializer)) {
				return type.isAbstract() ? abstractType(type) : unmakeable(type);
			}
			JavaType content = container.getContentType();
			return isNamed(content) ? null : obstacle(container.getContentDeserializer(), content);
		}
		return (deserializer instanceof ReferenceTypeDeserializer) ? whyUnreadable(type.getContentType()) : null;
	}

	// A constructor that takes a string does not help, as an object was written
	private boolean canCreate(ValueInstantiator instantiator, JavaType type) {
		return instantiator.canCreateUsingDefault() || instantiator.canCreateFromObjectWith()
				|| instantiator.canCreateUsingDelegate() || instantiator.canCreateUsingArrayDelegate()
				|| (instantiator.canInstantiate()
						&& (type.isTypeOrSubTypeOf(Throwable.class) || LegacyTime.of(type.getRawClass()) != null
								|| this.context.introspectBeanDescription(type).findJsonValueAccessor() != null));
	}

	private static String abstractType(JavaType type) {
		return "%s is abstract, so Jackson cannot determine which class to create. %s"
			.formatted(JacksonFormat.display(type), Replacements.ofClass(type.getRawClass(),
					"Use a record, a class or a sealed type instead, or add @JsonTypeInfo"));
	}

	private static String unmakeable(JavaType type) {
		return "%s has no constructor that Jackson can use. %s".formatted(JacksonFormat.display(type),
				Replacements.ofUnmakeable(type.getRawClass()));
	}

	private @Nullable String obstacle(BeanDeserializerBase bean, JavaType type) {
		Iterator<SettableBeanProperty> properties = bean.properties();
		String obstacle = null;
		if (this.seen.add(type)) {
			while (obstacle == null && properties.hasNext()) {
				SettableBeanProperty property = properties.next();
				obstacle = (property.getValueTypeDeserializer() != null) ? null
						: obstacle(property.getValueDeserializer(), property.getType());
			}
		}
		return obstacle;
	}

	private boolean isNamed(JavaType type) {
		return type.getTypeHandler() != null || this.context.findTypeDeserializer(type) != null;
	}

}
