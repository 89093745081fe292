package io.rpcnet.internal.schema;

import java.util.Comparator;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The validation constraints of a value.
 *
 * @param declared the constraints of the value itself
 * @param cascades whether the properties of the value are also validated
 * @param content the constraints of its elements, or null if there are none
 */
record Constraints(List<Constraint> declared, boolean cascades, @Nullable Constraints content) {

	static final Constraints NONE = new Constraints(List.of(), false, null);

	Constraints ofContent() {
		return (this.content != null) ? this.content : NONE;
	}

	/**
	 * Return the constraints of the value in an {@code Optional}.
	 */
	Constraints unwrapped() {
		Constraints value = ofContent();
		return new Constraints(value.declared, this.cascades || value.cascades, value.content);
	}

	/**
	 * Add the constraints to the schema of the value.
	 */
	void addTo(ObjectNode schema) {
		this.declared.stream()
			.map((constraint) -> constraint.keywords(schema))
			.sorted(Comparator.comparing(ObjectNode::toString))
			.forEach((keywords) -> schema.withArrayProperty(Keywords.VALIDATION).add(keywords));
		if (this.cascades) {
			schema.put(Keywords.VALID, true);
		}
	}

}
