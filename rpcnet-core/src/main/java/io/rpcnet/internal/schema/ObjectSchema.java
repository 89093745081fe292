package io.rpcnet.internal.schema;

import java.util.HashSet;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import org.springframework.core.KotlinDetector;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitable;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import tools.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.bean.BeanSerializerBase;
import tools.jackson.databind.ser.std.ReferenceTypeSerializer;

/**
 * Fills in the definition of a class with the properties that the serializer writes and
 * those that the deserializer accepts. A property that is only written is
 * {@code readOnly}, and one that is only accepted is {@code writeOnly}.
 */
final class ObjectSchema extends JsonObjectFormatVisitor.Base {

	private final SchemaWriter writer;

	private final JavaType type;

	private final ObjectNode definition;

	private final ObjectNode properties;

	private final BeanDescription description;

	private final AcceptedProperties accepted;

	/** The Java names of the described properties. */
	private final Set<String> described = new HashSet<>();

	ObjectSchema(SchemaWriter writer, JavaType type, ObjectNode definition) {
		super(writer.context());
		this.writer = writer;
		this.type = type;
		this.definition = definition.put("type", "object");
		this.properties = definition.putObject("properties");
		this.description = writer.context().introspectBeanDescription(type);
		this.accepted = new AcceptedProperties(writer.mapper(), type);
	}

	/**
	 * Add the property that names the subtype.
	 */
	ObjectSchema discriminatedBy(String property, String value, boolean required) {
		this.properties.putObject(property).put("type", "string").put("const", value);
		if (required) {
			require(property);
		}
		return this;
	}

	/**
	 * Add the properties.
	 * @param anyCase whether the place of use ignores the case of their names
	 */
	void describe(JsonFormatVisitable serializer, boolean anyCase) {
		if (anyCase || this.accepted.isCaseInsensitive()) {
			this.definition.put(Keywords.CASE_INSENSITIVE, true);
		}
		serializer.acceptJsonFormatVisitor(new JsonFormatVisitorWrapper.Base(getContext()) {

			@Override
			public JsonObjectFormatVisitor expectObjectFormat(JavaType type) {
				return ObjectSchema.this;
			}

		}, this.type);
		this.accepted.byName().values().forEach(this::addIfOnlyAccepted);
		if (this.type.isAbstract() && this.properties.isEmpty()) {
			// A value of such a type, like Serializable, may also be a string
			this.definition.retain("title");
			return;
		}
		if (this.accepted.acceptsAnyName()) {
			this.definition.putObject("additionalProperties");
		}
		boolean ids = serializer instanceof BeanSerializerBase bean && bean.usesObjectId();
		if (ids) {
			this.definition.put(Keywords.LAYOUT, "an object or its id");
		}
		if (ids || this.accepted.isCustom()) {
			this.definition.putObject(Keywords.ACCEPTS);
		}
		Constraints.NONE.and(this.writer.constraints().ofClass(this.type.getRawClass(), this.described))
			.addTo(this.definition);
	}

	private void require(String property) {
		this.definition.withArrayProperty("required").add(property);
	}

	@Override
	public void property(BeanProperty property) {
		// Otherwise the deserializer decides what it requires
		if (!this.accepted.isKnown() && !this.properties.has(property.getName())) {
			require(property.getName());
		}
		optionalProperty(property);
	}

	@Override
	public void optionalProperty(BeanProperty property) {
		if (this.properties.has(property.getName())) {
			return;
		}
		JsonFormatVisitable handler = (property instanceof BeanPropertyWriter known && known.hasSerializer())
				? known.getSerializer() : getContext().findPrimaryPropertySerializer(property.getType(), property);
		JavaType content = property.getType().getReferencedType();
		if (handler instanceof ReferenceTypeSerializer
				&& getContext().findContentValueSerializer(content, property) instanceof BeanSerializerBase bean) {
			handler = bean;
		}
		UseSite site = site(property);
		ObjectNode schema = this.writer.describe(property.getType(), handler, site);
		this.properties.set(property.getName(), schema);
		describeInclusion(property, schema);
		SettableBeanProperty setter = this.accepted.byName().get(property.getName());
		if (setter != null) {
			describeSetter(setter, site, schema).describeType(property.getType(),
					() -> this.writer.describe(setter.getType(), null, site(setter)));
		}
		else if (this.accepted.ignores(property.getName())) {
			schema.put("readOnly", true);
		}
	}

	@Override
	public void property(String name, JsonFormatVisitable handler, JavaType type) {
		optionalProperty(name, handler, type);
		require(name);
	}

	@Override
	public void optionalProperty(String name, JsonFormatVisitable handler, JavaType type) {
		this.properties.putIfAbsent(name,
				this.writer.describe(type, handler, UseSite.UNSPECIFIED).put(Keywords.OMITTED, "null"));
	}

	private UseSite site(BeanProperty property) {
		JsonFormat.Value format = property.findPropertyFormat(getContext().getConfig(),
				property.getType().getRawClass());
		Constraints constraints = Constraints.NONE;
		for (BeanPropertyDefinition candidate : this.description.findProperties()) {
			if (candidate.getName().equals(property.getName())) {
				this.described.add(candidate.getInternalName());
				constraints = this.writer.constraints()
					.ofProperty(this.type.getRawClass(), candidate.getInternalName());
			}
		}
		return UseSite.ofProperty(property.getMember(), format).with(constraints);
	}

	private void describeInclusion(BeanProperty property, ObjectNode schema) {
		JsonInclude.Value ofClass = this.description.findPropertyInclusion(JsonInclude.Value.empty());
		JsonInclude.Include inclusion = ofClass
			.withOverrides(property.findPropertyInclusion(getContext().getConfig(), this.type.getRawClass()))
			.getValueInclusion();
		boolean unwrapped = property.getMember() != null
				&& !property.getMember().getDeclaringClass().isAssignableFrom(this.type.getRawClass());
		String omitted = switch (inclusion) {
			case ALWAYS, USE_DEFAULTS -> unwrapped ? "null" : null;
			case NON_NULL, NON_ABSENT -> "null";
			default -> "empty";
		};
		if (omitted != null) {
			schema.put(Keywords.OMITTED, omitted);
		}
	}

	private void addIfOnlyAccepted(SettableBeanProperty setter) {
		boolean unwrapped = setter.getMember() != null && setter.getMember().hasAnnotation(JsonUnwrapped.class);
		if (!this.properties.has(setter.getName()) && !unwrapped) {
			UseSite site = site(setter);
			ObjectNode schema = this.accepted.isCustom(setter) ? this.properties.objectNode()
					: this.writer.describe(setter.getType(), null, site);
			this.properties.set(setter.getName(), schema.put("writeOnly", true));
			describeSetter(setter, site, schema);
		}
	}

	private SetterSchema describeSetter(SettableBeanProperty setter, UseSite site, ObjectNode schema) {
		SetterSchema accepted = new SetterSchema(this.accepted, setter, schema);
		if (accepted.isRequired()) {
			require(setter.getName());
		}
		accepted.describe(site, KotlinDetector.isKotlinType(this.type.getRawClass()));
		return accepted;
	}

}
