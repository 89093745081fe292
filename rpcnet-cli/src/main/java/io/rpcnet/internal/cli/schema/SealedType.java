package io.rpcnet.internal.cli.schema;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.json.Json;

/**
 * A type with subtypes, one of which the discriminator field of a value selects.
 *
 * @param type a schema that lists its subtypes in {@code oneOf}
 */
public record SealedType(Schema type) {

	/**
	 * Return the name of the discriminator field, or an empty string.
	 */
	public String discriminator() {
		return this.type.keyword("discriminator").text("propertyName");
	}

	public List<Schema> subtypes() {
		return this.type.withEach(this.type.keyword("oneOf"));
	}

	/**
	 * Return the subtype that a value of the discriminator selects, or null.
	 */
	public @Nullable Schema subtype(Json name) {
		Json reference = this.type.keyword("discriminator").at("mapping").at(name.text());
		if (!reference.isNull()) {
			return this.type.with(Json.EMPTY.with("$ref", reference));
		}
		String discriminator = discriminator();
		for (Schema subtype : subtypes()) {
			boolean selected = name.isNull() ? !subtype.keyword("required").items().contains(Json.of(discriminator))
					: subtype.keyword("properties").at(discriminator).text("const").equals(name.text());
			if (selected) {
				return subtype;
			}
		}
		return null;
	}

	/**
	 * Explain that a value of the discriminator selects no subtype.
	 * @param path the name of the object in messages
	 */
	public String problem(Json name, String path) {
		String problem = name.isNull() ? "%s needs the field '%s'".formatted(path, discriminator())
				: "%s has no subtype %s".formatted(path, Messages.quote(name));
		return problem + "; subtypes: "
				+ Messages.list(subtypes(), (subtype) -> TypeNames.of(subtype) + " " + TypeNames.fields(subtype));
	}

}
