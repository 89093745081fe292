package io.rpcnet.internal.codec;

import java.lang.reflect.Type;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;

import io.rpcnet.internal.codec.jackson.FileTypes;
import io.rpcnet.internal.codec.jackson.ProtobufTypes;
import io.rpcnet.internal.codec.jackson.SealedTypes;
import io.rpcnet.internal.codec.jackson.support.Libraries;

/**
 * Rejects, at startup, types that Jackson would reject during a call or write in a form
 * that no receiver can read. It also checks all types that a type contains, at any depth.
 * Thread-safe.
 */
public final class TypeInspector {

	// A generic type can contain itself with new type arguments, without end
	private static final int MAX_TYPES = 1000;

	private static final String HTTP_RESPONSE = "org.springframework.http.ResponseEntity";

	private final ObjectMapper mapper;

	private final boolean messages;

	/**
	 * The types that each checked class contains directly. Methods share most classes.
	 */
	private final Map<JavaType, Set<JavaType>> contents = new ConcurrentHashMap<>();

	public TypeInspector(ObjectMapper mapper) {
		this(mapper, false);
	}

	/**
	 * Create an inspector.
	 * @param mapper the mapper of the format
	 * @param messages whether protobuf messages may be sent in their JSON form
	 */
	TypeInspector(ObjectMapper mapper, boolean messages) {
		this.mapper = mapper;
		this.messages = messages;
	}

	ObjectMapper mapper() {
		return this.mapper;
	}

	TypeInspector withMessages() {
		return new TypeInspector(this.mapper, true);
	}

	/**
	 * Check a type.
	 * @return the type, followed by all types inside it
	 * @throws IllegalArgumentException if Jackson cannot write and read it
	 */
	public Set<JavaType> inspect(JavaType type) {
		Set<JavaType> seen = new LinkedHashSet<>();
		inspect(type, seen);
		return seen;
	}

	/** Return the classes in a type, or none if it needs another format. */
	Stream<Class<?>> classesIn(Type type) {
		try {
			return inspect(this.mapper.constructType(type)).stream().map(JavaType::getRawClass);
		}
		catch (IllegalArgumentException ex) {
			return Stream.empty();
		}
	}

	private void inspect(@Nullable JavaType type, Set<JavaType> seen) {
		if (type == null || seen.size() > MAX_TYPES || !seen.add(type)) {
			return;
		}
		Class<?> raw = type.getRawClass();
		if (PayloadCodecs.isMessage(raw)) {
			inspectMessage(raw);
			return;
		}
		Assert.isTrue(!raw.getName().equals(HTTP_RESPONSE),
				"ResponseEntity is an HTTP response. Return only its body, and throw an RpcException instead of "
						+ "returning an error status");
		inspect(type.getKeyType(), seen);
		inspect(type.getContentType(), seen);
		type.getBindings().getTypeParameters().forEach((parameter) -> inspect(parameter, seen));
		if (!raw.isPrimitive() && !raw.isEnum() && !Libraries.contain(raw) && !FileTypes.isFile(raw)) {
			this.contents.computeIfAbsent(type, this::inspectClass).forEach((content) -> inspect(content, seen));
		}
	}

	private void inspectMessage(Class<?> type) {
		String obstacle = this.messages ? ProtobufTypes.obstacle(type)
				: ("%s is a protobuf message, which is sent as %s and cannot be combined with other values. Make "
						+ "it the only parameter, the item of a stream or the result, or use a record instead")
					.formatted(type.getName(), PayloadCodecs.PROTOBUF);
		if (obstacle != null) {
			throw new IllegalArgumentException(obstacle);
		}
	}

	/** Check a class, and return the types that it contains directly. */
	private Set<JavaType> inspectClass(JavaType type) {
		Set<JavaType> content = new LinkedHashSet<>();
		AnnotationIntrospector annotations = this.mapper.serializationConfig().getAnnotationIntrospector();
		for (MapperConfig<?> config : List.of(this.mapper.serializationConfig(), this.mapper.deserializationConfig())) {
			BeanDescription description = describe(config, type);
			requireNoClassNames(annotations.findPolymorphicTypeInfo(config, description.getClassInfo()), type);
			if (!isCustom(annotations, config, description.getClassInfo())) {
				addContent(annotations, config, description, content);
			}
		}
		if (SealedTypes.isNamed(type.getRawClass()) && hasOurNames(annotations, type)) {
			SealedTypes.forEachPermitted(type.getRawClass(),
					(subtype) -> content.add(specialized(this.mapper, type, subtype)));
		}
		return content;
	}

	public static BeanDescription describe(MapperConfig<?> config, JavaType type) {
		ClassIntrospector introspector = config.classIntrospectorInstance();
		return (config instanceof SerializationConfig)
				? introspector.introspectForSerialization(type, introspector.introspectClassAnnotations(type))
				: introspector.introspectForDeserialization(type, introspector.introspectClassAnnotations(type));
	}

	/** Return the named subtypes of a polymorphic type. */
	public static Stream<JavaType> subtypes(ObjectMapper mapper, JavaType type) {
		SerializationConfig config = mapper.serializationConfig();
		return config.getSubtypeResolver()
			.collectAndResolveSubtypesByClass(config, describe(config, type).getClassInfo())
			.stream()
			.map((named) -> specialized(mapper, type, named.getType()));
	}

	private static boolean isCustom(AnnotationIntrospector annotations, MapperConfig<?> config, Annotated annotated) {
		return annotations.findSerializer(config, annotated) != null
				|| annotations.findDeserializer(config, annotated) != null;
	}

	private static void addContent(AnnotationIntrospector annotations, MapperConfig<?> config,
			BeanDescription description, Set<JavaType> content) {
		AnnotatedMember value = description.findJsonValueAccessor();
		if (value != null) {
			content.add(value.getType());
			return;
		}
		for (BeanPropertyDefinition property : properties(description)) {
			AnnotatedMember member = property.getPrimaryMember();
			if (member != null && !isCustom(annotations, config, member)) {
				requireNoClassNames(annotations.findPolymorphicTypeInfo(config, member), description.getType());
				content.add(property.getPrimaryType());
			}
		}
	}

	private static List<BeanPropertyDefinition> properties(BeanDescription description) {
		try {
			return description.findProperties();
		}
		catch (IllegalArgumentException ex) {
			// Ambiguous: a module may resolve it, or only one direction is used
			return List.of();
		}
	}

	private static void requireNoClassNames(JsonTypeInfo.@Nullable Value info, JavaType type) {
		if (info != null
				&& (info.getIdType() == JsonTypeInfo.Id.CLASS || info.getIdType() == JsonTypeInfo.Id.MINIMAL_CLASS)) {
			throw new IllegalArgumentException(
					("@JsonTypeInfo on %s lets the sender choose the classes to instantiate. Use a "
							+ "sealed type, or @JsonTypeInfo(use = Id.NAME) with @JsonSubTypes")
						.formatted(type.getRawClass().getName()));
		}
	}

	private boolean hasOurNames(AnnotationIntrospector annotations, JavaType type) {
		MapperConfig<?> config = this.mapper.serializationConfig();
		JsonTypeInfo.Value info = annotations.findPolymorphicTypeInfo(config,
				config.classIntrospectorInstance().introspectClassAnnotations(type));
		return SealedTypes.NAMED.equals(info);
	}

	private static JavaType specialized(ObjectMapper mapper, JavaType base, Class<?> subtype) {
		try {
			return mapper.getTypeFactory().constructSpecializedType(base, subtype);
		}
		catch (IllegalArgumentException ex) {
			// The type parameters differ, so no value of the declared type has this class
			return mapper.constructType(subtype);
		}
	}

}
