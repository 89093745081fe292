package io.rpcnet.internal.cli.input;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.schema.InvalidValueException;
import io.rpcnet.internal.cli.schema.Schema;
import io.rpcnet.internal.cli.schema.Schema.Kind;
import io.rpcnet.internal.cli.schema.SealedType;
import io.rpcnet.internal.cli.schema.TypeNames;
import io.rpcnet.internal.cli.schema.Validator;

/**
 * Assembles one value from words such as {@code customer.name=ada tags=a tags=b}.
 *
 * @param validator validates the names of fields
 */
public record ValueAssembler(Validator validator) {

	/** The service's limit. */
	private static final int MAX_DEPTH = 200;

	/**
	 * Assemble a value.
	 * @param assignments at least one
	 * @param path the name of the value in messages
	 */
	public Json assemble(List<Assignment> assignments, Schema type, String path) {
		return assemble(null, assignments, type, path, 0);
	}

	/**
	 * Apply assignments.
	 * @param given the value that the JSON of an enclosing object has supplied, or null
	 */
	private Json assemble(@Nullable Json given, List<Assignment> assignments, Schema type, String path, int depth) {
		List<String> words = assignments.stream().filter((own) -> own.field() == null).map(Assignment::word).toList();
		if (given != null && !words.isEmpty()) {
			throw InvalidValueException.givenTwice(path);
		}
		Json value = !words.isEmpty() ? Words.readAll(words, type, path) : (given != null) ? given : Json.EMPTY;
		return (words.size() == assignments.size()) ? value : addFields(value, assignments, type, path, depth);
	}

	private Json addFields(Json value, List<Assignment> assignments, Schema type, String path, int depth) {
		if (!hasFields(type)) {
			throw new InvalidValueException(
					"%s is %s, which has no fields; write %s=VALUE".formatted(path, TypeNames.of(type), path));
		}
		if (!(value instanceof Json.Fields)) {
			throw InvalidValueException.givenTwice(path);
		}
		if (depth == MAX_DEPTH) {
			throw new InvalidValueException("a field is nested more than %d levels deep".formatted(MAX_DEPTH));
		}
		SealedType sealed = (type.kind() == Kind.SEALED) ? new SealedType(type) : null;
		Schema object = (sealed != null) ? subtype(value, assignments, sealed, path) : type;
		Map<String, Json> fields = new LinkedHashMap<>(value.fields());
		byField(assignments, object).forEach((name, nested) -> {
			Schema field = (sealed != null && name.equals(sealed.discriminator())) ? Schema.STRING
					: this.validator.validateField(object, name, path);
			fields.put(name, assemble(fields.get(name), nested, field, path + "." + name, depth + 1));
		});
		return Json.object(fields);
	}

	private static boolean hasFields(Schema type) {
		return type.isObject() || type.kind() == Kind.ANY;
	}

	private static Schema subtype(Json value, List<Assignment> assignments, SealedType type, String path) {
		Json name = value.at(type.discriminator());
		for (Assignment assignment : assignments) {
			if (type.discriminator().equals(assignment.field())) {
				name = Json.of(assignment.word());
			}
		}
		Schema subtype = type.subtype(name);
		if (subtype == null) {
			throw new InvalidValueException(type.problem(name, path));
		}
		return subtype;
	}

	private static Map<String, List<Assignment>> byField(List<Assignment> assignments, Schema object) {
		Map<String, List<Assignment>> byField = new LinkedHashMap<>();
		for (Assignment assignment : assignments) {
			String field = assignment.field();
			if (field != null) {
				String name = firstName(field, assignment.word(), object);
				byField.computeIfAbsent(name, (key) -> new ArrayList<>()).add(assignment.below(name));
			}
		}
		return byField;
	}

	/**
	 * Return the part of a dotted name that belongs to this object. Field names and map
	 * keys may contain dots themselves.
	 */
	private static String firstName(String dotted, String word, Schema object) {
		String declared = declaredPrefix(dotted, object);
		Schema values = object.mapValue();
		if (declared != null || dotted.indexOf('.') < 0) {
			return (declared != null) ? declared : dotted;
		}
		String first = dotted.substring(0, dotted.indexOf('.'));
		if (values == null || (values.kind() != Kind.SEALED && hasFields(values) && values.mapValue() != null)) {
			return first;
		}
		if (!hasFields(values)) {
			return dotted;
		}
		// The key ends where a field of the map's values begins
		for (int dot = first.length(); dot >= 0; dot = dotted.indexOf('.', dot + 1)) {
			if (startsWithField(dotted.substring(dot + 1), values)) {
				return dotted.substring(0, dot);
			}
		}
		return Words.startsLikeJson(word) ? dotted : first;
	}

	private static boolean startsWithField(String dotted, Schema type) {
		List<Schema> objects = (type.kind() == Kind.SEALED) ? new SealedType(type).subtypes() : List.of(type);
		return objects.stream().anyMatch((object) -> declaredPrefix(dotted, object) != null);
	}

	private static @Nullable String declaredPrefix(String dotted, Schema object) {
		for (int end = dotted.length(); end > 0; end = dotted.lastIndexOf('.', end - 1)) {
			if (object.fieldName(dotted.substring(0, end)) != null) {
				return dotted.substring(0, end);
			}
		}
		return null;
	}

}
