package io.rpcnet.internal.cli.schema;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.schema.Schema.Kind;

/**
 * Rejects values that a service would silently change or ignore. Required values and
 * validation constraints are left to the service, which reports them itself.
 * <p>
 * The web UI has the same rules in {@code validation.js}. Both are tested with
 * {@code validation-cases.json}.
 */
public final class Validator {

	private static final int MAX_WARNINGS = 5;

	private final boolean allowUnknown;

	private final Consumer<String> warnings;

	private int warned;

	/**
	 * Create a validator for one call.
	 * @param allowUnknown whether to permit fields that the contract does not declare
	 * @param warnings receives the first warnings
	 */
	public Validator(boolean allowUnknown, Consumer<String> warnings) {
		this.allowUnknown = allowUnknown;
		this.warnings = warnings;
	}

	/**
	 * Validate the name of a field that is given as {@code name=value}.
	 * @param path the name of the object in messages
	 * @return the type of the field
	 */
	public Schema validateField(Schema object, String name, String path) {
		Schema field = object.field(name);
		if (field == null && !this.allowUnknown) {
			throw unknownField(object, name, path);
		}
		if (field != null && field.isComputed()) {
			throw new InvalidValueException(
					"%s.%s is computed, so the service would ignore it; remove it".formatted(path, name));
		}
		return (field != null) ? field : Schema.ANYTHING;
	}

	public void warn(String message) {
		if (this.warned < MAX_WARNINGS) {
			this.warned++;
			this.warnings.accept(message);
		}
	}

	/**
	 * Validate a value at any depth.
	 * @param path the name of the value in messages
	 * @throws InvalidValueException if the value must not be sent
	 */
	public void validate(Json value, Schema declared, String path) {
		Schema type = (value.isNull() || value instanceof Json.Items) ? declared : declared.withoutArray();
		Kind kind = type.kind();
		if (value.isNull()) {
			// The service reads null as zero or false for a primitive
			boolean primitive = kind == Kind.INTEGER || kind == Kind.NUMBER || kind == Kind.BOOLEAN;
			if (primitive && !type.isNullable()) {
				throw InvalidValueException.mismatch(value, type, path);
			}
		}
		else if (!fits(value, type)) {
			throw InvalidValueException.mismatch(value, type, path);
		}
		else if (type.constants().isEmpty()) {
			switch (kind) {
				case INTEGER, NUMBER -> Numbers.check(value, type, path);
				case STRING -> checkString(value, type, path);
				case LIST -> checkList(value.items(), type, path);
				case OBJECT -> checkObject(value.fields(), type, path, "");
				case SEALED -> checkSealed(value, new SealedType(type), path);
				default -> checkUntyped(value, path);
			}
		}
	}

	private static boolean fits(Json value, Schema type) {
		boolean scalar = value instanceof Json.Text || value instanceof Json.Literal;
		if (!type.constants().isEmpty()) {
			return scalar && type.constant(value.text()) != null;
		}
		return switch (type.kind()) {
			case ANY -> true;
			case INTEGER, NUMBER -> Numbers.fits(value, type);
			case STRING -> Strings.fits(value, type);
			case BOOLEAN -> Set.of("true", "false", "1", "0").contains(value.text().toLowerCase(Locale.ROOT));
			case LIST -> value instanceof Json.Items;
			case OBJECT, SEALED -> value instanceof Json.Fields;
		};
	}

	private void checkString(Json value, Schema type, String path) {
		Strings.check(value, type, path);
		String unit = Strings.epochUnit(value, type);
		if (unit != null) {
			warn("%s is a number, which the service reads as %s since 1970; to be explicit, use the form %s"
				.formatted(path, unit, Strings.isDay(type) ? "2026-01-31" : "2026-01-31T09:30:00Z"));
		}
	}

	private void checkList(List<Json> items, Schema type, String path) {
		List<Schema> positions = type.positions();
		if (!positions.isEmpty() && items.size() > positions.size() && type.keyword("items").fields().isEmpty()) {
			throw new InvalidValueException(
					"%s has %d items, but the service reads only %d".formatted(path, items.size(), positions.size()));
		}
		Schema item = type.item();
		// Jackson reads a Set of enum constants as an EnumSet
		if (type.keyword("uniqueItems").isTrue() && !item.constants().isEmpty()
				&& items.stream().anyMatch(Json::isNull)) {
			warn(path + " is a set of enum constants, so the service may drop null");
		}
		for (int i = 0; i < items.size(); i++) {
			validate(items.get(i), (i < positions.size()) ? positions.get(i) : item, path + "[" + i + "]");
		}
	}

	private void checkSealed(Json value, SealedType type, String path) {
		Json name = value.at(type.discriminator());
		Schema subtype = type.subtype(name);
		if (subtype == null) {
			throw new InvalidValueException(type.problem(name, path));
		}
		checkObject(value.fields(), subtype, path, type.discriminator());
	}

	private void checkObject(Map<String, Json> fields, Schema type, String path, String discriminator) {
		Set<String> seen = new HashSet<>();
		for (Map.Entry<String, Json> entry : fields.entrySet()) {
			String name = entry.getKey();
			if (!discriminator.isEmpty() && name.equals(discriminator)) {
				continue;
			}
			Schema field = type.field(name);
			if (field == null && !this.allowUnknown) {
				throw unknownField(type, name, path);
			}
			// Computed fields are permitted, so that a response can be sent back
			if (field != null && !field.isComputed()) {
				String declared = type.fieldName(name);
				String identity = (declared != null) ? declared : checkKey(name, type.mapKey(), path);
				if (!seen.add(identity)) {
					throw InvalidValueException.givenTwice(path + "." + identity);
				}
				validate(entry.getValue(), field, path + "." + name);
			}
		}
	}

	/**
	 * Check a map key, and return the spelling that all equal keys share.
	 */
	private String checkKey(String key, Schema type, String path) {
		String name = "a key of " + path;
		Json constant = type.constant(key);
		if (constant != null) {
			return constant.text();
		}
		if (Numbers.bits(type) > 0) {
			return Numbers.checkKey(key, type, name);
		}
		validate(Json.of(key), type, name);
		return type.format().equals("uuid") ? key.toLowerCase(Locale.ROOT) : key;
	}

	/**
	 * The service reads a fraction as a double where {@code Object} is declared, but a
	 * custom deserializer has the same empty schema and may keep all digits.
	 */
	private void checkUntyped(Json value, String path) {
		if (value instanceof Json.Literal && Numbers.isRoundedIfUntyped(value.text())) {
			warn("%s has no declared type, so the service may round %s to a double".formatted(path,
					Messages.quote(value)));
		}
		for (Json part : (value instanceof Json.Items) ? value.items() : value.fields().values()) {
			checkUntyped(part, path);
		}
	}

	private static InvalidValueException unknownField(Schema type, String name, String path) {
		List<String> names = new ArrayList<>(type.properties().keySet());
		names.removeIf((field) -> type.keyword("properties").at(field).at("readOnly").isTrue());
		return new InvalidValueException("%s has no field %s; available fields: %s; --allow-unknown sends it anyway"
			.formatted(path, Messages.quote(Json.of(name)),
					names.isEmpty() ? "none" : Messages.list(names, Messages::shorten)));
	}

}
