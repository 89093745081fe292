package io.rpcnet.internal.schema;

import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.jsontype.NamedType;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Describes a sealed type, or one with {@code @JsonTypeInfo}, as one of its subtypes. The
 * discriminator must be a property; with other kinds, the schema accepts anything.
 *
 * @param writer describes the subtypes
 * @param type the declared type
 * @param typeNames writes the discriminator
 */
record SubtypeSchemas(SchemaWriter writer, JavaType type, TypeSerializer typeNames) {

	void describe(ObjectNode schema) {
		JsonTypeInfo.As inclusion = this.typeNames.getTypeInclusion();
		List<Class<?>> subtypes = subtypes();
		if ((inclusion != JsonTypeInfo.As.PROPERTY && inclusion != JsonTypeInfo.As.EXISTING_PROPERTY)
				|| subtypes.isEmpty()) {
			return;
		}
		if (subtypes.equals(List.of(this.type.getRawClass()))) {
			referToSubtype(subtypes.get(0), schema);
		}
		else {
			this.writer.refer(schema, this.type, List.of(this.typeNames.getPropertyName(), subtypes), Set.of(),
					(definition) -> describe(subtypes, definition));
		}
	}

	private List<Class<?>> subtypes() {
		SerializationConfig config = this.writer.context().getConfig();
		return config.getSubtypeResolver()
			.collectAndResolveSubtypesByClass(config, this.writer.context().introspectClassAnnotations(this.type))
			.stream()
			.<Class<?>>map(NamedType::getType)
			.filter((subtype) -> !Modifier.isAbstract(subtype.getModifiers()))
			.filter(this.type.getRawClass()::isAssignableFrom)
			.distinct()
			.sorted(Comparator.comparing(Class::getSimpleName))
			.toList();
	}

	private void describe(List<Class<?>> subtypes, ObjectNode definition) {
		ArrayNode choices = definition.putArray("oneOf");
		ObjectNode mapping = definition.putObject("discriminator")
			.put("propertyName", this.typeNames.getPropertyName())
			.putObject("mapping");
		for (Class<?> subtype : subtypes) {
			ObjectNode choice = choices.addObject();
			referToSubtype(subtype, choice);
			acceptedNames(subtype).forEach((name) -> mapping.set(name, choice.get("$ref")));
		}
	}

	private void referToSubtype(Class<?> subtype, ObjectNode schema) {
		SerializationContext context = this.writer.context();
		JavaType specialized = context.constructSpecializedType(this.type, subtype);
		String property = this.typeNames.getPropertyName();
		this.writer.refer(schema, specialized, List.of(property, name(subtype)), Set.of(),
				(definition) -> new ObjectSchema(this.writer, specialized, definition)
					.discriminatedBy(property, name(subtype), !isDefault(subtype))
					.describe(context.findContentValueSerializer(specialized, null), false));
	}

	private String name(Class<?> subtype) {
		return this.typeNames.getTypeIdResolver().idFromValueAndType(this.writer.context(), null, subtype);
	}

	private boolean isDefault(Class<?> subtype) {
		JsonTypeInfo info = this.writer.context()
			.introspectClassAnnotations(this.type)
			.getAnnotation(JsonTypeInfo.class);
		return info != null && info.defaultImpl() == subtype;
	}

	private Stream<String> acceptedNames(Class<?> subtype) {
		SerializationContext context = this.writer.context();
		SerializationConfig config = context.getConfig();
		Stream<String> declared = config.getSubtypeResolver()
			.collectAndResolveSubtypesByTypeId(config, context.introspectClassAnnotations(this.type))
			.stream()
			.filter((named) -> named.getType() == subtype && named.hasName())
			.map(NamedType::getName);
		return Stream.concat(Stream.of(name(subtype)), declared.sorted());
	}

}
