package io.rpcnet.internal.schema;

import java.nio.ByteBuffer;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonFormat;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.jsonFormatVisitors.JsonArrayFormatVisitor;
import tools.jackson.databind.jsonFormatVisitors.JsonBooleanFormatVisitor;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatTypes;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitable;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import tools.jackson.databind.jsonFormatVisitors.JsonIntegerFormatVisitor;
import tools.jackson.databind.jsonFormatVisitors.JsonMapFormatVisitor;
import tools.jackson.databind.jsonFormatVisitors.JsonNullFormatVisitor;
import tools.jackson.databind.jsonFormatVisitors.JsonNumberFormatVisitor;
import tools.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;
import tools.jackson.databind.jsonFormatVisitors.JsonStringFormatVisitor;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Fills in the schema of a value from what Jackson's serializer reports that it writes.
 */
final class SchemaVisitor extends JsonFormatVisitorWrapper.Base implements JsonMapFormatVisitor {

	private final SchemaWriter writer;

	private final ObjectNode schema;

	private final JavaType declared;

	private final UseSite site;

	private final Runnable referToObject;

	/**
	 * Create a visitor.
	 * @param schema the schema to fill in
	 * @param declared the type of the value; with {@code @JsonValue}, the serializer
	 * reports another type
	 * @param referToObject called if the value is written as an object with properties
	 */
	SchemaVisitor(SchemaWriter writer, ObjectNode schema, JavaType declared, UseSite site, Runnable referToObject) {
		super(writer.context());
		this.writer = writer;
		this.schema = schema;
		this.declared = declared;
		this.site = site;
		this.referToObject = referToObject;
	}

	@Override
	public @Nullable JsonObjectFormatVisitor expectObjectFormat(JavaType type) {
		this.referToObject.run();
		return null;
	}

	@Override
	public @Nullable JsonArrayFormatVisitor expectArrayFormat(JavaType type) {
		Class<?> raw = type.getRawClass();
		if (raw == byte[].class || ByteBuffer.class.isAssignableFrom(raw)) {
			this.schema.put("type", "string").put("contentEncoding", "base64");
			return null;
		}
		if (raw == char[].class) {
			this.schema.put("type", "string");
			return null;
		}
		this.schema.put("type", "array");
		if (type.isTypeOrSubTypeOf(Set.class)) {
			this.schema.put("uniqueItems", true);
		}
		if (this.site.has(JsonFormat.Feature.ACCEPT_SINGLE_VALUE_AS_ARRAY)) {
			this.schema.put(Keywords.SINGLE_VALUE, true);
		}
		return new JsonArrayFormatVisitor.Base(getContext()) {

			@Override
			public void itemsFormat(JsonFormatVisitable handler, JavaType elementType) {
				describeContent("items", elementType, handler);
			}

			@Override
			public void itemsFormat(JsonFormatTypes format) {
				if (type.getContentType() != null) {
					describeContent("items", type.getContentType(), null);
				}
			}

		};
	}

	private void describeContent(String keyword, JavaType type, @Nullable JsonFormatVisitable handler) {
		UseSite content = this.declared.isContainerType() ? this.site.content() : UseSite.UNSPECIFIED;
		this.schema.set(keyword, this.writer.describe(type, handler, content));
	}

	@Override
	public JsonMapFormatVisitor expectMapFormat(JavaType type) {
		this.schema.put("type", "object");
		return this;
	}

	@Override
	public void valueFormat(JsonFormatVisitable handler, JavaType type) {
		describeContent("additionalProperties", type, handler);
	}

	@Override
	public void keyFormat(JsonFormatVisitable handler, JavaType type) {
		ObjectNode keys = JsonNodeFactory.instance.objectNode();
		if (type.isEnumType()) {
			EnumSchemas.referAsKey(this.writer, type, keys);
		}
		else {
			ScalarSchemas.describeKey(type.getRawClass(), keys);
		}
		if (!keys.isEmpty()) {
			this.schema.set("propertyNames", keys);
		}
	}

	@Override
	public @Nullable JsonStringFormatVisitor expectStringFormat(JavaType type) {
		if (!this.declared.isEnumType()) {
			ScalarSchemas.describeString(scalar(type), this.site, this.schema);
			return null;
		}
		this.schema.put("type", "string");
		return new JsonStringFormatVisitor.Base() {

			// Not called for an enum with a custom serializer
			@Override
			public void enumTypes(Set<String> values) {
				EnumSchemas.refer(SchemaVisitor.this.writer, SchemaVisitor.this.declared, SchemaVisitor.this.site,
						SchemaVisitor.this.schema.removeAll());
			}

		};
	}

	// A class that wraps a primitive with @JsonValue can still be null
	private Class<?> scalar(JavaType type) {
		return this.declared.isPrimitive() ? type.getRawClass()
				: ClassUtils.resolvePrimitiveIfNecessary(type.getRawClass());
	}

	@Override
	public @Nullable JsonNumberFormatVisitor expectNumberFormat(JavaType type) {
		ScalarSchemas.describe("number", scalar(type), this.schema);
		return null;
	}

	@Override
	public @Nullable JsonIntegerFormatVisitor expectIntegerFormat(JavaType type) {
		ScalarSchemas.describe("integer", scalar(type), this.schema);
		return null;
	}

	@Override
	public @Nullable JsonBooleanFormatVisitor expectBooleanFormat(JavaType type) {
		ScalarSchemas.describe("boolean", scalar(type), this.schema);
		return null;
	}

	@Override
	public @Nullable JsonNullFormatVisitor expectNullFormat(JavaType type) {
		this.schema.put("type", "null");
		return null;
	}

}
