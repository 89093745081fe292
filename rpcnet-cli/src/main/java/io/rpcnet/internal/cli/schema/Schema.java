package io.rpcnet.internal.cli.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.json.Json;

/**
 * The type of a value. A schema that is empty or not understood accepts anything.
 */
public final class Schema {

	public static final Schema ANYTHING = of(Json.EMPTY);

	public static final Schema STRING = of(Json.EMPTY.with("type", "string"));

	private static final String DEFINITIONS = "#/$defs/";

	/** A longer chain of references is a cycle. */
	private static final int MAX_LAYERS = 20;

	/** The {@code $defs} of the document. */
	private final Json definitions;

	/** The schema where the type is used, followed by those that it refers to. */
	private final List<Json> layers = new ArrayList<>();

	/** The first reference among the layers, or an empty string. */
	private final String reference;

	private Schema(Json definitions, Json node) {
		this.definitions = definitions;
		String first = "";
		for (Json layer = node; layer != null && this.layers.size() < MAX_LAYERS; layer = referredTo(layer)) {
			this.layers.add(layer);
			first = first.isEmpty() ? layer.text("$ref") : first;
		}
		this.reference = first;
	}

	public static Schema of(Json document) {
		return new Schema(document.at("$defs"), document);
	}

	private @Nullable Json referredTo(Json layer) {
		String target = layer.text("$ref");
		if (target.startsWith(DEFINITIONS)) {
			return this.definitions.at(target.substring(DEFINITIONS.length()));
		}
		return isNullableChoice(layer) ? layer.items("anyOf").get(0) : null;
	}

	private static boolean isNullableChoice(Json layer) {
		List<Json> choices = layer.items("anyOf");
		return choices.size() == 2 && choices.get(1).text("type").equals("null");
	}

	/**
	 * Return the schema of another part of the same document.
	 */
	Schema with(Json part) {
		return new Schema(this.definitions, part);
	}

	/**
	 * Return the value of a keyword where the type is used, or else where it is defined.
	 */
	public Json keyword(String name) {
		for (Json layer : this.layers) {
			if (layer.has(name)) {
				return layer.at(name);
			}
		}
		return Json.NULL;
	}

	/**
	 * Return the schema that defines the type. All uses of the type share the instance.
	 */
	Json definition() {
		return this.layers.get(this.layers.size() - 1);
	}

	/**
	 * Return the name of the type, or an empty string.
	 */
	public String title() {
		String title = keyword("title").text();
		// A reference always has a name, so that descriptions never have to expand it
		boolean named = this.reference.startsWith(DEFINITIONS) && !this.reference.equals(DEFINITIONS);
		return !title.isEmpty() ? title : named ? this.reference.substring(DEFINITIONS.length()) : this.reference;
	}

	public Kind kind() {
		if (!keyword("oneOf").items().isEmpty()) {
			return new SealedType(this).discriminator().isEmpty() ? Kind.ANY : Kind.SEALED;
		}
		Json type = keyword("type");
		return switch ((isNullableType(type) ? type.items().get(0) : type).text()) {
			case "string" -> Kind.STRING;
			case "integer" -> Kind.INTEGER;
			case "number" -> Kind.NUMBER;
			case "boolean" -> Kind.BOOLEAN;
			case "array" -> Kind.LIST;
			case "object" -> Kind.OBJECT;
			default -> Kind.ANY;
		};
	}

	private static boolean isNullableType(Json type) {
		return type.items().size() == 2 && type.items().get(1).text().equals("null");
	}

	public boolean isObject() {
		return kind() == Kind.OBJECT || kind() == Kind.SEALED;
	}

	public boolean isNullable() {
		return this.layers.stream().anyMatch((layer) -> isNullableType(layer.at("type")) || isNullableChoice(layer))
				|| kind() == Kind.ANY;
	}

	/**
	 * Return whether the contract declares that the value may be omitted.
	 */
	public boolean isOptional() {
		return keyword("x-optional").isTrue();
	}

	/**
	 * Return whether this field is computed, so that the service ignores its value.
	 */
	public boolean isComputed() {
		return keyword("readOnly").isTrue();
	}

	public boolean isBytes() {
		return !keyword("contentEncoding").isNull();
	}

	/**
	 * Return whether the payload is the bytes themselves instead of JSON.
	 */
	public boolean isBinary() {
		return keyword("contentEncoding").text().equals("binary");
	}

	/**
	 * Return the type of a protobuf message or field, or an empty string.
	 */
	public String protobufType() {
		return keyword("x-protobuf-type").text();
	}

	/**
	 * Return the name of the {@code oneof} that has this field, or an empty string.
	 */
	String oneof() {
		return keyword("x-protobuf-oneof").text();
	}

	/**
	 * Return whether any word is a value of this type.
	 */
	public boolean isFreeText() {
		// Strings with a restricted form have an example
		boolean restricted = !format().isEmpty() || !keyword("examples").isNull()
				|| !keyword("x-time-pattern").isNull();
		return kind() == Kind.STRING && constants().isEmpty()
				&& (!restricted || format().equals("uri") || title().equals("Locale"));
	}

	String format() {
		return keyword("format").text();
	}

	/**
	 * Return the constants of an enum. Other types have none.
	 */
	public List<Json> constants() {
		List<Json> constants = keyword("const").isNull() ? keyword("enum").items() : List.of(keyword("const"));
		// Constants that are written as objects have no name to compare
		return (!constants.isEmpty() && constants.get(0) instanceof Json.Fields) ? List.of() : constants;
	}

	/**
	 * Return the enum constant with a name or alias, or null. Protobuf also reads a
	 * number. Its open enums keep an unknown one, and its closed enums reject it.
	 */
	public @Nullable Json constant(String name) {
		if (!keyword("x-protobuf-constants").isNull() && name.matches("0|-?[1-9]\\d{0,9}")) {
			return (Long.parseLong(name) == (int) Long.parseLong(name)) ? Json.literal(name) : null;
		}
		Optional<Json> exact = findConstant(name::equals);
		return ((exact.isEmpty() && ignoresCase()) ? findConstant(name::equalsIgnoreCase) : exact).orElse(null);
	}

	private Optional<Json> findConstant(Predicate<String> name) {
		Map<String, Json> aliases = keyword("x-enum-aliases").fields();
		Stream<Json> named = constants().stream()
			.filter((constant) -> !constant.isNull() && name.test(constant.text()));
		return Stream.concat(named, aliases.keySet().stream().filter(name).map(aliases::get)).findFirst();
	}

	private boolean ignoresCase() {
		return keyword("x-case-insensitive").isTrue();
	}

	/**
	 * Return the types of an array's items, if each position has a separate type.
	 */
	public List<Schema> positions() {
		return withEach(keyword("prefixItems"));
	}

	List<Schema> withEach(Json parts) {
		return parts.items().stream().map(this::with).toList();
	}

	public Schema item() {
		return with(keyword("items"));
	}

	/**
	 * Return the type of a value that is not an array: the type of the items if a list
	 * accepts a single item in place of the array, and otherwise this type.
	 */
	public Schema withoutArray() {
		Schema type = this;
		for (int i = 0; i < MAX_LAYERS && type.kind() == Kind.LIST && type.keyword("x-single-value").isTrue(); i++) {
			type = type.item();
		}
		return type;
	}

	/**
	 * Return the types of an object's declared fields.
	 */
	public List<Schema> fields() {
		return properties().values().stream().map(this::with).toList();
	}

	Map<String, Json> properties() {
		return keyword("properties").fields();
	}

	/**
	 * Return the name of the declared field with a name or alias, or null.
	 */
	public @Nullable String fieldName(String name) {
		if (properties().containsKey(name)) {
			return name;
		}
		Predicate<String> matches = ignoresCase() ? name::equalsIgnoreCase : name::equals;
		for (Map.Entry<String, Json> property : properties().entrySet()) {
			if (matches.test(property.getKey())
					|| property.getValue().stream("x-aliases").map(Json::text).anyMatch(matches)) {
				return property.getKey();
			}
		}
		return null;
	}

	/**
	 * Return the type of a field or map entry, or null if the object cannot have it.
	 */
	public @Nullable Schema field(String name) {
		String declared = fieldName(name);
		return (declared != null) ? with(keyword("properties").at(declared)) : mapValue();
	}

	/**
	 * Return the type of undeclared fields, as in a map, or null if there can be none.
	 */
	public @Nullable Schema mapValue() {
		Json values = keyword("additionalProperties");
		boolean undescribed = keyword("properties").isNull();
		return (values instanceof Json.Fields || values.isTrue() || undescribed) ? with(values) : null;
	}

	Schema mapKey() {
		return with(keyword("propertyNames"));
	}

	/**
	 * What a value is in JSON, unless it is null.
	 */
	public enum Kind {

		ANY, STRING, INTEGER, NUMBER, BOOLEAN, LIST, OBJECT, SEALED

	}

}
