package io.rpcnet.internal.codec;

import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;

import com.fasterxml.jackson.annotation.JsonFilter;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.PropertyWriter;
import tools.jackson.databind.ser.bean.BeanSerializerBase;

import io.rpcnet.internal.codec.jackson.FieldNames;
import io.rpcnet.internal.codec.jackson.GetterOnlyCollections;
import io.rpcnet.internal.codec.jackson.Projections;
import io.rpcnet.internal.codec.jackson.support.JacksonInternals;
import io.rpcnet.internal.codec.jackson.support.Libraries;
import io.rpcnet.internal.codec.jackson.support.LostProperties;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Compares what Jackson writes of a class with what it reads back, and warns about
 * content that would be lost: Jackson reports nothing, as it ignores fields that it does
 * not know. A getter loses nothing if the fields that it reads arrive, because it then
 * computes the same value for the receiver. It also warns about filters and subtypes that
 * make calls fail.
 * <p>
 * This takes time, so the types are only collected at startup.
 */
final class LostContent {

	private static final Logger logger = LoggerFactory.getLogger(LostContent.class);

	private static final Set<Class<?>> UNTYPED = Set.of(Object.class, Serializable.class, Number.class);

	private final ObjectMapper mapper;

	private final Queue<Use> waiting = new ConcurrentLinkedQueue<>();

	private final Set<List<?>> checked = new HashSet<>();

	private final Set<Class<?>> compared = new HashSet<>();

	LostContent(ObjectMapper mapper) {
		this.mapper = mapper;
	}

	/**
	 * Remember types to check.
	 * @param types the type of a payload, followed by those inside it
	 * @param names the payload that contains them
	 */
	void add(Collection<JavaType> types, PayloadNames names) {
		types.forEach((type) -> this.waiting.add(new Use(type, types, names)));
	}

	/**
	 * Check the types that have been added, and report each type whose properties are
	 * lost.
	 */
	synchronized void check() {
		for (Use use = this.waiting.poll(); use != null; use = this.waiting.poll()) {
			JavaType type = use.type();
			Class<?> raw = type.getRawClass();
			if (Projections.isProjection(raw)) {
				new InterfaceProxies(this.mapper).check(type, use.payload(), use.names());
			}
			// RpcNet itself writes error details and default arguments as an Object
			boolean implicit = raw == Object.class && use.names().method() == null;
			if (!type.isPrimitive() && !type.isArrayType() && !Throwable.class.isAssignableFrom(raw) && !implicit
					&& this.checked.add(List.of(raw, use.names().result()))) {
				check(type, use.names(), this.compared.add(raw));
			}
		}
	}

	// A class is checked once in each direction, but its content is compared only once
	private void check(JavaType type, PayloadNames names, boolean first) {
		if (first && UNTYPED.contains(type.getRawClass())) {
			warnOfUntyped(type.getRawClass(), names);
		}
		if (type.isJavaLangObject()) {
			return;
		}
		try {
			if (type.isEnumType()) {
				if (first) {
					new LostConstants(this.mapper).check(type.getRawClass());
				}
				return;
			}
			for (JavaType subtype : TypeInspector.subtypes(this.mapper, type)
				.filter((each) -> !each.hasRawClass(type.getRawClass()))
				.toList()) {
				add(new TypeInspector(this.mapper).inspect(subtype), names);
				if (!names.isSent() && subtype.isConcrete()
						&& JacksonInternals.deserializationContext(this.mapper).findTypeDeserializer(type) != null) {
					warnOfFailure(names, subtype, UnusableTypes.whyUnreadable(this.mapper, subtype));
				}
			}
			ValueSerializer<?> writer = JacksonInternals.serializationContext(this.mapper)
				.findContentValueSerializer(type, null);
			boolean bean = writer instanceof BeanSerializerBase;
			if (names.isSent() && bean && lacksFilter(type, writer)) {
				warnOfFailure(names, type,
						"RpcNet's mapper has no filter for its @JsonFilter. Set a filter provider with an RpcMapperCustomizer");
			}
			if (type.isContainerType() && first && !bean) {
				checkContainer(type.getRawClass());
			}
			else if (!type.isContainerType() && (bean || JacksonInternals.writesNothing(writer))
					&& JacksonInternals.deserializationContext(this.mapper)
						.findContextualValueDeserializer(type, null) instanceof BeanDeserializerBase reader) {
				checkBean(type, properties(writer), reader, names, first);
			}
		}
		catch (RuntimeException | LinkageError ex) {
			// Cannot be written or read at all, which is reported at startup
		}
	}

	private static void warnOfUntyped(Class<?> type, PayloadNames names) {
		StartupWarning.LOST_PROPERTY.reportFor(type.getName(), logger,
				"Values that are declared as {}, as in '{}', can arrive as another class, such as a small Long as an Integer. "
						+ "If the receiver casts or compares them, declare the exact type",
				type.getSimpleName(), names.route());
	}

	private static void warnOfFailure(PayloadNames names, JavaType type, @Nullable String reason) {
		if (reason != null) {
			StartupWarning.UNUSABLE_TYPE.reportFor(type.getRawClass().getName(), logger,
					"Calls to '{}' will fail if they contain a {}: {}.", names.route(), JacksonFormat.display(type),
					reason);
		}
	}

	private boolean lacksFilter(JavaType type, ValueSerializer<?> writer) {
		SerializationConfig config = this.mapper.serializationConfig();
		return config.getFilterProvider() == null
				&& (TypeInspector.describe(config, type).getClassInfo().hasAnnotation(JsonFilter.class)
						|| properties(writer).values()
							.stream()
							.anyMatch((each) -> each.getAnnotation(JsonFilter.class) != null));
	}

	private static void checkWriteOnly(BeanDescription owner, SettableBeanProperty property, PayloadNames names,
			LostProperties lost) {
		JsonIgnoreProperties ignored = owner.getClassInfo().getAnnotation(JsonIgnoreProperties.class);
		Field field = FieldNames.ofProperty(owner, property.getName());
		if ((property.getAnnotation(JsonProperty.class) != null || (ignored != null && ignored.allowSetters()))
				&& field != null && ExcludedFields.isExcluded(owner, property, field)) {
			lost.add(property.getName(),
					"it is write-only, so the client of '%s' does not send it".formatted(names.route()),
					"Use a separate type for the argument, in which the property is not hidden");
		}
	}

	private static void checkContainer(Class<?> type) {
		LostProperties lost = new LostProperties();
		ReflectionUtils.doWithFields(type,
				(field) -> lost.add(field.getName(), "only the elements of a collection or map are sent",
						"Use a record with the elements and the fields that the receiver needs"),
				(field) -> !Libraries.contain(field.getDeclaringClass()) && FieldNames.isContent(field)
						&& field.getAnnotations().length == 0);
		lost.report(StartupWarning.LOST_PROPERTY, type);
	}

	private static Map<String, PropertyWriter> properties(ValueSerializer<?> writer) {
		Map<String, PropertyWriter> properties = new LinkedHashMap<>();
		writer.properties().forEachRemaining((property) -> {
			if (!(property instanceof BeanPropertyWriter ordinary) || !ordinary.isUnwrapping()) {
				properties.put(property.getName(), property);
			}
		});
		return properties;
	}

	private void checkBean(JavaType type, Map<String, PropertyWriter> written, BeanDeserializerBase reader,
			PayloadNames names, boolean first) {
		Class<?> raw = type.getRawClass();
		Map<String, SettableBeanProperty> read = new LinkedHashMap<>();
		reader.properties().forEachRemaining((property) -> read.put(property.getName(), property));
		BeanDescription description = JacksonInternals.deserializationContext(this.mapper)
			.introspectBeanDescription(type);
		if (Libraries.contain(raw)) {
			if (first && Collections.disjoint(written.keySet(), read.keySet())) {
				StartupWarning.LOST_PROPERTY.reportFor(raw.getName(), logger,
						"Values of {} arrive empty, because Jackson does not support this class. "
								+ "Use an array, a collection or a record instead",
						raw.getName());
			}
		}
		else if (reader.getValueInstantiator().canCreateUsingDefault()
				|| reader.getValueInstantiator().canCreateFromObjectWith()) {
			Object sample = read.values().stream().anyMatch(GetterOnlyCollections::fills) ? sample(raw, reader) : null;
			read.values()
				.removeIf((property) -> property.isIgnorable() || GetterOnlyCollections.skips(property, sample));
			Map<String, SettableBeanProperty> unwritten = new LinkedHashMap<>(read);
			unwritten.keySet().removeAll(written.keySet());
			if (names.client() && names.isSent()) {
				LostProperties unsent = new LostProperties();
				unwritten.values().forEach((property) -> checkWriteOnly(description, property, names, unsent));
				unsent.report(StartupWarning.WRITE_ONLY_PROPERTY, raw);
			}
			if (!first) {
				return;
			}
			Map<String, PropertyWriter> unread = new LinkedHashMap<>(written);
			unread.keySet().removeAll(read.keySet());
			for (SettableBeanProperty property : read.values()) {
				for (PropertyName alias : property.findAliases(this.mapper.deserializationConfig())) {
					if (unread.remove(alias.getSimpleName()) != null) {
						unwritten.remove(property.getName());
					}
				}
			}
			Set<String> arriving = new HashSet<>(read.keySet());
			externallyTyped(description).forEach((name, typeId) -> {
				arriving.add(name);
				unread.remove(name);
				unwritten.remove(typeId);
			});
			if (reader.hasAnySetter()) {
				unread.keySet().retainAll(description.getIgnoredPropertyNames());
			}
			Set<Field> unset = unsetFields(description, arriving, reader);
			LostProperties lost = new LostProperties();
			unread.values().forEach((property) -> checkUnread(description, property, unwritten.values(), unset, lost));
			if (!reader.hasAnySetter()) {
				unwritten.values().forEach((property) -> checkUnwritten(description, property, lost));
			}
			lost.report(StartupWarning.LOST_PROPERTY, raw);
			if (lost.isEmpty() && !reader.hasAnySetter()) {
				InaccessibleFields.check(description, unset, written.values(), reader);
			}
			read.values().forEach((property) -> new LostConstants(this.mapper).check(raw, property));
		}
	}

	/**
	 * Return the properties whose type name is in another property, each with the name of
	 * that property. Jackson reads them, but its deserializer does not list them.
	 */
	private static Map<String, String> externallyTyped(BeanDescription owner) {
		Map<String, String> found = new LinkedHashMap<>();
		for (BeanPropertyDefinition property : owner.findProperties()) {
			AnnotatedMember mutator = property.getMutator();
			JsonTypeInfo info = (mutator != null) ? mutator.getAnnotation(JsonTypeInfo.class) : null;
			if (info != null && info.include() == JsonTypeInfo.As.EXTERNAL_PROPERTY) {
				found.put(property.getName(), info.property());
			}
		}
		return found;
	}

	private static void checkUnwritten(BeanDescription owner, SettableBeanProperty property, LostProperties lost) {
		Field field = FieldNames.ofProperty(owner, property.getName());
		if (field != null && !ExcludedFields.isExcluded(owner, property, field)) {
			lost.add(field.getName(), "there is no getter", "Add a getter, or make the class a record");
		}
	}

	private static void checkUnread(BeanDescription owner, PropertyWriter property,
			Collection<SettableBeanProperty> unwritten, Set<Field> unset, LostProperties lost) {
		Class<?> type = owner.getBeanClass();
		Field field = FieldNames.ofProperty(owner, property.getName());

		SettableBeanProperty renamed = unwritten.stream()
			.filter((parameter) -> parameter.isCreatorProperty()
					&& parameter.getType().getRawClass() == property.getType().getRawClass())
			.findFirst()
			.orElse(null);
		if (renamed != null) {
			lost.add(property.getName(), "the constructor parameter is named '%s'".formatted(renamed.getName()),
					"Use the same name, or add @JsonProperty");
		}
		else if (field != null && unset.contains(field)) {
			lost.add(field.getName(), "Jackson writes the property but does not read it",
					"Add it to the constructor or add a setter, and remove READ_ONLY if it has that");
		}
		else if (field == null && !unset.isEmpty()) {
			List<String> needed = unset.stream()
				.map(Field::getName)
				.filter(GetterInputs.of(property.getMember().getMember(), type))
				.toList();
			if (!needed.isEmpty()) {
				lost.add(property.getName(),
						"Jackson writes the property but does not read it, and does not set the fields " + needed,
						"Add a setter, or name the getter after its field");
			}
		}
	}

	/** Return the fields whose values the receiver does not get. */
	private Set<Field> unsetFields(BeanDescription owner, Set<String> read, BeanDeserializerBase reader) {
		Set<Field> unset = new LinkedHashSet<>();
		ReflectionUtils.doWithFields(owner.getBeanClass(), unset::add,
				(field) -> !Modifier.isStatic(field.getModifiers()) && !field.getName().contains("$")
						&& !Libraries.contain(field.getDeclaringClass()));
		read.forEach((name) -> unset.remove(FieldNames.ofProperty(owner, name)));
		unset.removeIf((field) -> field.isAnnotationPresent(JsonUnwrapped.class)
				|| isConstant(field, owner.getBeanClass(), reader));
		return unset;
	}

	/** Return whether each instance initializes a field with the same immutable value. */
	private boolean isConstant(Field field, Class<?> type, BeanDeserializerBase reader) {
		if (!Modifier.isFinal(field.getModifiers()) || !BeanUtils.isSimpleValueType(field.getType())
				|| type.getDeclaredConstructors().length > 1) {
			return false;
		}
		Object sample = sample(type, reader);
		ReflectionUtils.makeAccessible(field);
		return sample != null && Objects.equals(ReflectionUtils.getField(field, sample),
				ReflectionUtils.getField(field, sample(type, reader)));
	}

	/**
	 * Create an instance without content, or return null if its class needs arguments.
	 */
	private @Nullable Object sample(Class<?> type, BeanDeserializerBase reader) {
		ValueInstantiator creator = reader.getValueInstantiator();
		Object created = creator.canCreateUsingDefault()
				? creator.createUsingDefault(JacksonInternals.deserializationContext(this.mapper)) : null;
		// Otherwise, it is a builder
		return type.isInstance(created) ? created : null;
	}

	private record Use(JavaType type, Collection<JavaType> payload, PayloadNames names) {
	}

}
