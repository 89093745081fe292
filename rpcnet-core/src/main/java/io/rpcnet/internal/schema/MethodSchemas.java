package io.rpcnet.internal.schema;

import java.lang.reflect.Type;

import org.jspecify.annotations.Nullable;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.core.Nullness;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.codec.jackson.ProtobufTypes;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.DeclaredError;
import io.rpcnet.internal.contract.KotlinElements;
import io.rpcnet.internal.contract.ValidatedMethod;

/**
 * Describes the arguments, the result and the business errors of a method.
 *
 * @param writer describes their types
 * @param method the method
 * @param validated how its arguments are validated, or null if they are not
 * @param view the {@code @JsonView} of its result, or null
 */
record MethodSchemas(SchemaWriter writer, ContractMethod method, @Nullable ValidatedMethod validated,
		@Nullable Class<?> view) {

	void describe(ObjectNode description) {
		description.put("interaction", this.method.interaction().toString());
		if (this.method.idempotent()) {
			description.put("idempotent", true);
		}
		this.method.values().forEach((value) -> description.withArrayProperty("arguments").add(argument(value)));
		if (this.validated != null) {
			addGroups(this.validated.groups(), description);
		}
		if (this.method.stream() != null) {
			description.set("stream", item(this.method.stream()));
		}
		if (this.method.resultType() != null) {
			MethodSchemas viewed = new MethodSchemas(this.writer.withView(this.view), this.method, null, null);
			description.set("response", viewed.response(this.method.result(), this.method.resultType()));
		}
		this.method.errors()
			.forEach((error) -> describe(error, description.withObjectProperty("errors").putObject(error.type())));
	}

	private void addGroups(Class<?>[] groups, ObjectNode owner) {
		this.writer.constraints().expand(groups).forEach((name) -> owner.withArrayProperty(Keywords.GROUPS).add(name));
	}

	private ObjectNode argument(ContractMethod.Parameter value) {
		UseSite site = site(value.position());
		boolean alone = this.method.values().size() == 1 && this.method.stream() == null;
		ObjectNode schema = alone ? payload(value.type(), site) : value(value.type(), site);
		JsonNode content = schema;
		for (KotlinElements elements = value.elements(); elements != null; elements = elements.nested()) {
			content = content.has("items") ? content.get("items") : content.path("additionalProperties");
			if (elements.nonNull() && content instanceof ObjectNode element) {
				Nullability.forbid(element);
			}
		}
		if (value.name() != null) {
			schema.put("name", value.name());
		}
		// A single argument cannot be left out, and a nullable one is optional anyway
		if (!alone && value.omissible() && site.nullness() != Nullness.NULLABLE && hasDefault(value)) {
			schema.put(Keywords.HAS_DEFAULT, true);
		}
		// Null becomes the default instance, which is all that such a message can be
		if (isDescribedMessage(value.type()) && !ProtobufSchemas.hasFields((Class<?>) value.type())) {
			schema.put(Keywords.OPTIONAL, true);
		}
		// Null becomes an empty Optional, which is not null
		return (value.required() && !schema.has(Keywords.OPTIONAL)) ? schema.put(Keywords.NON_NULL, true) : schema;
	}

	private boolean hasDefault(ContractMethod.Parameter value) {
		return KotlinDetector.isKotlinReflectPresent()
				&& new MethodParameter(this.method.javaMethod(), value.position()).isOptional();
	}

	private UseSite site(int position) {
		UseSite site = UseSite.of(this.method.javaMethod().getParameters()[position]);
		return (this.validated != null)
				? site.with(this.writer.constraints().ofParameter(this.validated.handler(), position)) : site;
	}

	private ObjectNode item(ContractMethod.Stream stream) {
		ObjectNode schema = payload(stream.type(), site(stream.position()).content().with(Nullness.NON_NULL));
		if (this.validated != null && this.validated.itemGroups() != null) {
			addGroups(this.validated.itemGroups(), schema.put(Keywords.VALID, true));
		}
		return schema;
	}

	private ObjectNode response(ContractMethod.Result result, Type type) {
		UseSite site = UseSite.of(this.method.javaMethod());
		if (result.adapter() != null) {
			site = site.content().with(Nullness.NON_NULL);
		}
		ObjectNode schema = payload(type, result.optional() ? site.unwrapped() : site);
		// A Mono or a future never yields a payload that is null, but may yield none
		boolean mayBeEmpty = (result.adapter() != null) ? !result.many()
				: isDescribedMessage(type) && (result.optional() || site.nullness() == Nullness.NULLABLE);
		return mayBeEmpty ? schema.put(Keywords.OPTIONAL, true) : schema;
	}

	private void describe(DeclaredError error, ObjectNode description) {
		description.put("status", error.status().name());
		ObjectNode properties = description.putObject("details")
			.put("title", error.type())
			.put("type", "object")
			.putObject("properties");
		error.properties()
			.forEach((property) -> properties.set(property.name(),
					value(property.type(), UseSite.of(property.getter()))));
	}

	/** Describe a value that is a whole payload. */
	private ObjectNode payload(Type type, UseSite site) {
		if (!PayloadCodecs.isRaw(type) && !PayloadCodecs.isMessage(type)) {
			return value(type, site);
		}
		ObjectNode schema = isDescribedMessage(type) ? message((Class<?>) type) : ContractDescription
			.binary(PayloadCodecs.isRaw(type) ? "application/octet-stream" : PayloadCodecs.PROTOBUF);
		site.constraints().addTo(schema);
		return schema;
	}

	private static boolean isDescribedMessage(Type type) {
		return PayloadCodecs.isMessage(type) && ProtobufTypes.hasDescriptor((Class<?>) type);
	}

	private ObjectNode message(Class<?> type) {
		ObjectNode schema = JsonNodeFactory.instance.objectNode();
		new ProtobufSchemas(this.writer.definitions()).describe(type, schema);
		return schema;
	}

	private ObjectNode value(Type type, UseSite site) {
		return this.writer.describe(this.writer.mapper().constructType(type), null, site);
	}

}
