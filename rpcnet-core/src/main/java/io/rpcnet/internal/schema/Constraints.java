package io.rpcnet.internal.schema;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The validation constraints of a value.
 *
 * @param declared the constraints of the value itself
 * @param cascade null unless the properties of the value are also validated. Maps the
 * groups that {@code @ConvertGroup} replaces to their replacements
 * @param content the constraints of its elements, or null if there are none
 */
record Constraints(List<Constraint> declared, @Nullable Map<String, SortedSet<String>> cascade,
		@Nullable Constraints content) {

	static final Constraints NONE = new Constraints(List.of(), null, null);

	Constraints ofContent() {
		return (this.content != null) ? this.content : NONE;
	}

	/**
	 * Return the constraints of the value in an {@code Optional}.
	 */
	Constraints unwrapped() {
		Constraints value = ofContent();
		return new Constraints(value.declared, (value.cascade != null) ? value.cascade : this.cascade, value.content);
	}

	Constraints and(List<Constraint> others) {
		return new Constraints(Stream.concat(this.declared.stream(), others.stream()).toList(), this.cascade,
				this.content);
	}

	/**
	 * Add the constraints to the schema of the value.
	 */
	void addTo(ObjectNode schema) {
		this.declared.stream()
			.map((constraint) -> constraint.keywords(schema))
			.sorted(Comparator.comparing(ObjectNode::toString))
			.forEach((keywords) -> schema.withArrayProperty(Keywords.VALIDATION).add(keywords));
		if (this.cascade != null && this.cascade.isEmpty()) {
			schema.put(Keywords.VALID, true);
		}
		else if (this.cascade != null) {
			ObjectNode conversions = schema.putObject(Keywords.VALID);
			this.cascade.forEach((from, to) -> to.forEach(conversions.putArray(from)::add));
		}
	}

}
