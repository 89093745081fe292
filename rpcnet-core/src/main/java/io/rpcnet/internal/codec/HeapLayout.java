package io.rpcnet.internal.codec;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.jsontype.NamedType;
import tools.jackson.databind.type.TypeFactory;

import io.rpcnet.internal.codec.jackson.ProtobufJson;
import io.rpcnet.internal.codec.jackson.ProtobufTypes;
import io.rpcnet.internal.codec.jackson.support.JacksonInternals;
import io.rpcnet.internal.settings.HeapReferences;

/**
 * How much heap the values of a type take, in the running HotSpot JVM.
 *
 * @param kind how the type holds its content
 * @param instance the bytes of a value without its content
 * @param table the bytes that the first element or entry adds
 * @param slot the bytes that each element or entry adds, without its value
 * @param content the type of the elements, or of the properties that are not listed
 * @param properties the types of the properties, by their names in a payload
 * @param defaults what the constructor adds
 */
record HeapLayout(Kind kind, int instance, int table, int slot, JavaType content, Map<String, JavaType> properties,
		FieldDefaults defaults) {

	private static final int HEADER = 12;

	private static final int REFERENCE = HeapReferences.BYTES;

	private static final int ALIGNMENT = 8;

	private static final int ARRAY = 16;

	private static final int HASH_ENTRY = 20 + 7 * REFERENCE;

	private static final int TREE_VALUE = 32 * REFERENCE;

	private static final Map<Class<?>, Integer> PRIMITIVES = Map.of(boolean.class, 1, byte.class, 1, short.class, 2,
			char.class, 2, int.class, 4, float.class, 4, long.class, 8, double.class, 8);

	private static final Set<Class<?>> CACHED_NUMBERS = Set.of(Byte.class, Short.class, Integer.class, Long.class);

	private static final JavaType ANY = TypeFactory.unknownType();

	private static final HeapLayout UNTYPED = of(Kind.UNTYPED, 0, ANY);

	private HeapLayout(Kind kind, int instance, int table, int slot, JavaType content) {
		this(kind, instance, table, slot, content, Map.of(), FieldDefaults.NONE);
	}

	private static HeapLayout of(Kind kind, int instance, JavaType content) {
		return new HeapLayout(kind, instance, 0, 0, content);
	}

	static HeapLayout list(JavaType content) {
		return new HeapLayout(Kind.SEQUENCE, 16 + 2 * REFERENCE, 10 * REFERENCE, REFERENCE + REFERENCE / 4, content);
	}

	static HeapLayout map(JavaType content) {
		return hashed(Kind.MAP, content);
	}

	private static HeapLayout hashed(Kind kind, JavaType content) {
		return new HeapLayout(kind, 32 + 6 * REFERENCE, 16 + 16 * REFERENCE, HASH_ENTRY, content);
	}

	static HeapLayout of(JavaType type, ObjectMapper mapper) {
		Class<?> raw = type.getRawClass();
		JavaType content = type.getContentType();
		if (raw.isPrimitive() || type.isEnumType() || raw == Boolean.class) {
			return of(Kind.CONSTANT, 0, ANY);
		}
		if (type.isTypeOrSubTypeOf(JsonNode.class)) {
			return of(Kind.UNTYPED, 16 + 2 * REFERENCE, type);
		}
		if (PayloadCodecs.isMessage(raw) && ProtobufTypes.obstacle(raw) == null) {
			return ofMessage(type);
		}
		if (content == null) {
			return type.isJavaLangObject() ? UNTYPED : ofClass(type, mapper);
		}
		if (type.isArrayType()) {
			return new HeapLayout(Kind.SEQUENCE, ARRAY, 0, size(content.getRawClass()), content);
		}
		if (type.isReferenceType()) {
			return of(Kind.REFERENCE, HEADER + REFERENCE, content);
		}
		if (type.isMapLikeType()) {
			return map(content);
		}
		if (raw == EnumSet.class) {
			return of(Kind.SEQUENCE, 24 + 2 * REFERENCE, content);
		}
		return raw.isAssignableFrom(ArrayList.class) ? list(content) : hashed(Kind.SEQUENCE, content);
	}

	// In JSON, each value is also part of two trees. Each object counts as the largest
	// message
	private static HeapLayout ofMessage(JavaType type) {
		long object = 2 * TREE_VALUE + (long) Long.BYTES * ProtobufJson.mostFields(type.getRawClass());
		return new HeapLayout(Kind.MESSAGE, TREE_VALUE, 0, 2 * HASH_ENTRY, type, Map.of(),
				new FieldDefaults(object, 1, List.of()));
	}

	private static HeapLayout ofClass(JavaType type, ObjectMapper mapper) {
		Class<?> raw = type.getRawClass();
		if (raw.getModule() == Object.class.getModule() && !type.isAbstract()) {
			boolean flat = fields(raw).stream()
				.allMatch((field) -> field.getType().isPrimitive() || Modifier.isTransient(field.getModifiers()));
			return of(CACHED_NUMBERS.contains(raw) ? Kind.INTEGER : flat ? Kind.FLAT : Kind.TEXT, instance(raw), ANY);
		}
		try {
			return ofBean(type, JacksonInternals.deserializationContext(mapper));
		}
		catch (RuntimeException | LinkageError ex) {
			// A deserializer of the application may still read the type
			return UNTYPED;
		}
	}

	// A polymorphic type counts as its largest subtype, with the properties of all
	private static HeapLayout ofBean(JavaType type, DeserializationContext context) {
		Map<String, JavaType> properties = new HashMap<>();
		int instance = 0;
		boolean open = false;
		FieldDefaults defaults = FieldDefaults.NONE;
		for (NamedType named : context.getConfig()
			.getSubtypeResolver()
			.collectAndResolveSubtypesByClass(context.getConfig(),
					context.introspectBeanDescription(type).getClassInfo())) {
			JavaType subtype = context.constructSpecializedType(type, named.getType());
			BeanDescription bean = context.introspectBeanDescription(subtype);
			instance = Math.max(instance, instance(named.getType()));
			FieldDefaults own = FieldDefaults.of(bean, fields(named.getType()), instance(named.getType()));
			defaults = (own.bytes() > defaults.bytes()) ? own : defaults;
			open |= bean.findAnySetterAccessor() != null;
			if (named.hasName()) {
				// The name may be the only property of a wrapper object
				properties.putIfAbsent(named.getName(), subtype);
			}
			for (BeanPropertyDefinition property : subtype.isAbstract() ? List.<BeanPropertyDefinition>of()
					: bean.findProperties()) {
				properties.put(property.getName(), property.getPrimaryType());
				property.findAliases()
					.forEach((alias) -> properties.put(alias.getSimpleName(), property.getPrimaryType()));
			}
		}
		return properties.isEmpty() ? of(Kind.UNTYPED, instance, ANY)
				: new HeapLayout(Kind.BEAN, instance, 0, open ? 2 * HASH_ENTRY : 0, ANY, properties, defaults);
	}

	private static int instance(Class<?> type) {
		int bytes = HEADER + fields(type).stream().mapToInt((field) -> size(field.getType())).sum();
		return (bytes + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
	}

	private static List<Field> fields(Class<?> type) {
		List<Field> fields = new ArrayList<>();
		ReflectionUtils.doWithFields(type, fields::add, (field) -> !Modifier.isStatic(field.getModifiers()));
		return fields;
	}

	private static int size(Class<?> field) {
		return PRIMITIVES.getOrDefault(field, REFERENCE);
	}

	enum Kind {

		/** A primitive or a constant, which needs no object. */
		CONSTANT,

		/** A boxed integer. The JVM shares the small ones. */
		INTEGER,

		/** An object with only primitive fields, however long its text is. */
		FLAT,

		/** An object that takes about as much more as its text. */
		TEXT,

		/** A wrapper of one value, such as {@code Optional}. */
		REFERENCE,

		/** A collection or an array. */
		SEQUENCE,

		/** A map. */
		MAP,

		/** A protobuf message in JSON, which is read as a tree and then parsed again. */
		MESSAGE,

		/** A class with properties. */
		BEAN,

		/** Lists, maps, strings and numbers, as the payload has them. */
		UNTYPED

	}

}
