package io.rpcnet.test;

import java.util.Map;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.rpcnet.internal.schema.Keywords;
import io.rpcnet.internal.schema.Nullability;

/**
 * Compares the properties of a class. The reader may also be a map.
 *
 * @param values compares the values of the properties
 * @param findings records the changes
 * @param before the type that callers know
 * @param now the current type
 */
record PropertyComparison(PayloadComparison values, Findings findings, PayloadType before, PayloadType now) {

	void compare() {
		if (this.before.isClass() && this.before.value().has("additionalProperties")
				&& !this.now.value().has("additionalProperties")) {
			this.findings.add("'%s' no longer has properties with any name".formatted(this.before.name()),
					"calls to %s lose them");
		}
		if (this.findings.isRequest()) {
			compareRequest();
		}
		else {
			compareResponse();
		}
	}

	private void compareRequest() {
		Map<String, PayloadValue> unsent = this.now.properties();
		this.before.properties().forEach((name, sent) -> {
			String reader = readerOf(name, this.now);
			if (reader != null) {
				unsent.remove(reader);
				compareSent(name, sent, reader);
			}
			else if (!compareWithMap(name, sent, this.now) && !isRenamed(name)
			// The previous service also ignored a computed property
					&& !sent.has("readOnly")) {
				this.findings.add(place(name) + " was removed", Findings.LOST);
			}
		});
		unsent.forEach((name, added) -> {
			if (this.now.requires(name) || (!added.has("readOnly") && ConstraintComparison.rejectsAbsence(added))) {
				this.findings.add(place(name) + " is new and required", "calls to %s without it fail");
			}
		});
		new ConstraintComparison(this.findings).compare(this.before.value(), this.now.value(),
				"'%s'".formatted(this.before.name()));
	}

	private void compareSent(String name, PayloadValue sent, String reader) {
		PayloadValue read = property(this.now, reader);
		boolean wasRequired = this.before.requires(name) || ConstraintComparison.rejectsAbsence(sent);
		if (!wasRequired && ((this.now.requires(reader) && mayBeOmitted(sent, read))
				|| (isOmittedIfEmpty(sent) && ConstraintComparison.rejectsAbsence(read)))) {
			this.findings.add(place(name) + " is now required", "calls to %s without it fail");
		}
		this.values.compare(sent, read, place(name));
	}

	// A primitive is never null, and a reader cannot require what its own rule omits
	private static boolean mayBeOmitted(PayloadValue sent, PayloadValue read) {
		JsonNode rule = sent.schema().path(Keywords.OMITTED);
		return sent.has(Keywords.OMITTED) && !(sent.isPrimitive()
				&& (rule.asString("").equals("null") || rule.equals(read.schema().path(Keywords.OMITTED))));
	}

	private void compareResponse() {
		Map<String, PayloadValue> missing = this.before.properties();
		missing.values().removeIf((property) -> property.has("writeOnly"));
		this.now.properties().forEach((name, written) -> {
			if (written.has("writeOnly")) {
				return;
			}
			String reader = readerOf(name, this.before);
			missing.remove((reader != null) ? reader : name);
			if (reader != null) {
				compareReceived(reader, written);
			}
			else {
				compareWithMap(name, written, this.before);
			}
		});
		missing.keySet().removeIf(this::isRenamed);
		missing.forEach((name, property) -> {
			if (property.has("readOnly")) {
				this.findings.warn(place(name) + " was removed",
						"callers of %s that do not compute it themselves get null or zero for it");
			}
			else {
				this.findings.add(place(name) + " was removed", "callers of %s get null or zero for it");
			}
		});
	}

	/**
	 * Report a removed property if the reader takes it and a new one for the two names of
	 * a primitive.
	 * @return whether it was reported
	 */
	private boolean isRenamed(String removed) {
		PayloadType reader = this.findings.direction().reader(this.before, this.now);
		PayloadType writer = this.findings.direction().writer(this.before, this.now);
		for (String added : this.now.properties().keySet()) {
			String lacked = this.findings.direction().reader(removed, added);
			String unknown = this.findings.direction().writer(removed, added);
			if (!reader.properties().containsKey(unknown) && readerOf(unknown, reader) == null
					&& !reader.value().has("additionalProperties")
					&& writer.properties().keySet().stream().noneMatch((name) -> lacked.equals(readerOf(name, reader)))
					&& isMistaken(property(writer, unknown), property(reader, lacked))) {
				this.findings.add("%s was replaced by '%s'".formatted(place(removed), added),
						"calls to %s fail or lose its value");
				return true;
			}
		}
		return false;
	}

	private static boolean isMistaken(PayloadValue unknown, PayloadValue lacked) {
		return lacked.isPrimitive() && !lacked.has("readOnly") && !lacked.has("writeOnly") && !unknown.has("writeOnly")
				&& !lacked.schema().path(Keywords.OMITTED).asString("").equals("empty")
				&& !kind(lacked).equals("string") && kind(lacked).equals(kind(unknown));
	}

	private static String kind(PayloadValue value) {
		return Nullability.typeOf(value.schema()).replace("integer", "number");
	}

	private void compareReceived(String name, PayloadValue written) {
		PayloadValue read = property(this.before, name);
		if (this.before.requires(name) && written.has(Keywords.OMITTED) && !read.has(Keywords.OMITTED)
				&& written.mayBeNull()) {
			this.findings.add(place(name) + " may now be omitted", "callers of %s may fail to read it");
		}
		else if (isOmittedIfEmpty(written) && !isOmittedIfEmpty(read) && !written.has(Keywords.HAS_DEFAULT)
				&& !this.findings.method().isCoarse()) {
			this.findings.add(place(name) + " is now omitted if it is empty", "callers of %s get null for it");
		}
		this.values.compare(read, written, place(name));
	}

	private static boolean isOmittedIfEmpty(PayloadValue property) {
		return property.schema().path(Keywords.OMITTED).asString("").equals("empty") && property.types()
			.stream()
			.anyMatch((type) -> ScalarConversions.isPlainString(type) || type.value().has("items")
					|| (!type.isClass() && type.type().equals("object")));
	}

	/**
	 * Compare a property with the values of a reader that accepts any name.
	 * @return false if the reader does not
	 */
	private boolean compareWithMap(String name, PayloadValue written, PayloadType reader) {
		if (!reader.value().has("additionalProperties")) {
			return false;
		}
		PayloadValue read = reader.value().at("additionalProperties");
		this.values.compare(this.findings.isRequest() ? written : read, this.findings.isRequest() ? read : written,
				place(name));
		return true;
	}

	/**
	 * Return the name of the property that reads a written name, or null.
	 */
	private static @Nullable String readerOf(String name, PayloadType reader) {
		JsonNode properties = reader.schema().path("properties");
		if (properties.has(name) && !properties.get(name).has("readOnly")) {
			return name;
		}
		Predicate<JsonNode> hasAlias = (field) -> PayloadValue.strings(field.path(Keywords.ALIASES)).contains(name);
		return PayloadValue.namesWhere(properties, hasAlias).findFirst().orElse(null);
	}

	private static PayloadValue property(PayloadType owner, String name) {
		return owner.value().at("properties").at(name);
	}

	private String place(String property) {
		return "'%s.%s'".formatted((this.before.isClass() ? this.before : this.now).name(), property);
	}

}
