package io.rpcnet.test;

import java.util.Map;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.rpcnet.internal.schema.Keywords;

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
			// The previous service also ignored a computed property
			else if (!compareWithMap(name, sent, this.now) && !sent.has("readOnly")) {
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
		if (!wasRequired && ((this.now.requires(reader) && sent.has(Keywords.OMITTED))
				|| (isOmittedIfEmpty(sent) && ConstraintComparison.rejectsAbsence(read)))) {
			this.findings.add(place(name) + " is now required", "calls to %s without it fail");
		}
		this.values.compare(sent, read, place(name));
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
