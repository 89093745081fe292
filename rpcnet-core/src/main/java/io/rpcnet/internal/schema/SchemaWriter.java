package io.rpcnet.internal.schema;

import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.Nullness;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitable;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.ser.bean.BeanAsArraySerializer;
import tools.jackson.databind.ser.bean.BeanSerializerBase;
import tools.jackson.databind.ser.bean.UnrolledBeanAsArraySerializer;

/**
 * Writes the schemas of one contract, on one thread. Objects, enums and polymorphic types
 * become {@link Definitions}. A type that cannot be described has an empty schema, which
 * accepts anything.
 */
final class SchemaWriter {

	private static final Logger logger = LoggerFactory.getLogger(SchemaWriter.class);

	// A type that contains itself with ever longer type parameters has no end
	private static final int MAX_PARAMETER_DEPTH = 16;

	private final ObjectMapper mapper;

	private final ConstraintReader constraints;

	private final SerializationContext context;

	private final Definitions definitions = new Definitions();

	SchemaWriter(ObjectMapper mapper, ConstraintReader constraints) {
		JsonFormatVisitorWrapper.Base visitor = new JsonFormatVisitorWrapper.Base();
		mapper.acceptJsonFormatVisitor(Object.class, visitor);
		this.mapper = mapper;
		this.constraints = constraints;
		this.context = visitor.getContext();
	}

	ObjectMapper mapper() {
		return this.mapper;
	}

	SerializationContext context() {
		return this.context;
	}

	ConstraintReader constraints() {
		return this.constraints;
	}

	Definitions definitions() {
		return this.definitions;
	}

	/**
	 * Return the schema of a type where it is used.
	 * @param handler the serializer used there, or null for the usual one
	 */
	ObjectNode describe(JavaType type, @Nullable JsonFormatVisitable handler, UseSite site) {
		if (type.isReferenceType()) {
			JavaType value = type.getReferencedType();
			return describe(value.isPrimitive()
					? this.mapper.constructType(ClassUtils.resolvePrimitiveIfNecessary(value.getRawClass())) : value,
					null, site.unwrapped());
		}
		ObjectNode schema = JsonNodeFactory.instance.objectNode();
		if (!type.isJavaLangObject() && !isDeeper(type, MAX_PARAMETER_DEPTH)) {
			orAnything(type, schema, () -> describeValues(type, handler, site, schema));
		}
		if (!type.isPrimitive() && site.nullness() != Nullness.NON_NULL) {
			Nullability.allow(schema);
		}
		if (site.nullness() == Nullness.NULLABLE) {
			schema.put(Keywords.OPTIONAL, true);
		}
		site.constraints().addTo(schema);
		return schema;
	}

	private static boolean isDeeper(JavaType type, int depth) {
		return depth < 0 || type.getBindings()
			.getTypeParameters()
			.stream()
			.anyMatch((parameter) -> isDeeper(parameter, depth - 1));
	}

	private void describeValues(JavaType type, @Nullable JsonFormatVisitable handler, UseSite site, ObjectNode schema) {
		AnnotatedMember member = site.member();
		TypeSerializer typeNames = type.isContainerType() ? null : (member != null)
				? this.context.findPropertyTypeSerializer(type, member) : this.context.findTypeSerializer(type);
		if (typeNames != null) {
			new SubtypeSchemas(this, type, typeNames).describe(schema);
			return;
		}
		JsonFormatVisitable found = (handler != null) ? handler : this.context.findContentValueSerializer(type, null);
		if (found instanceof BeanAsArraySerializer || found instanceof UnrolledBeanAsArraySerializer) {
			schema.put("type", "array");
			return;
		}
		found.acceptJsonFormatVisitor(new SchemaVisitor(this, schema, type, site, () -> {
			// An annotation on a property may change how its type is written there
			boolean different = found instanceof BeanSerializerBase
					&& found != this.context.findContentValueSerializer(type, null);
			refer(schema, type, (different && member != null) ? member : "",
					(definition) -> new ObjectSchema(this, type, definition).describe(found));
		}), type);
	}

	/**
	 * Make a schema refer to the definition of a type.
	 * @param variant what makes this use of the type differ from others
	 * @param describe fills in the definition later, if it is new
	 */
	void refer(ObjectNode schema, JavaType type, Object variant, Consumer<ObjectNode> describe) {
		String reference = this.definitions.refer(type, variant,
				(definition) -> orAnything(type, definition, () -> describe.accept(definition)));
		if (reference != null) {
			schema.put("$ref", reference);
		}
	}

	private static void orAnything(JavaType type, ObjectNode schema, Runnable describe) {
		try {
			describe.run();
		}
		catch (RuntimeException ex) {
			// A custom serializer may throw anything here
			logger.debug("Cannot generate a schema for {}", type, ex);
			schema.retain("title");
		}
	}

}
