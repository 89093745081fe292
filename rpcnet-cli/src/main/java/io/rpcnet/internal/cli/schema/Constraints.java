package io.rpcnet.internal.cli.schema;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

import io.rpcnet.internal.cli.json.Json;

/**
 * Lists what a value must satisfy besides its type.
 */
public final class Constraints {

	private static final List<String> KEYWORDS = List.of("minimum", "exclusiveMinimum", "maximum", "exclusiveMaximum",
			"minLength", "maxLength", "pattern", "minItems", "maxItems", "minProperties", "maxProperties");

	private static final int MAX_DEPTH = 20;

	private Constraints() {
	}

	/**
	 * Return the constraints of a value and of its items at any depth, such as
	 * {@code minLength 3}.
	 */
	public static List<String> of(Schema type) {
		List<String> constraints = direct(type);
		Set<Json> visited = Collections.newSetFromMap(new IdentityHashMap<>());
		String path = "";
		Schema content = type;
		// A container may contain itself
		while (visited.size() < MAX_DEPTH && visited.add(content.definition())) {
			boolean list = !content.keyword("items").isNull();
			path += list ? "each item: " : "each value: ";
			content = list ? content.item() : content.with(content.keyword("additionalProperties"));
			direct(content).stream().map(path::concat).forEach(constraints::add);
		}
		return constraints;
	}

	private static List<String> direct(Schema type) {
		List<String> constraints = new ArrayList<>();
		for (String keyword : KEYWORDS) {
			add(constraints, keyword + " ", type.keyword(keyword));
		}
		add(constraints, "format ", type.keyword("x-time-pattern"));
		add(constraints, "precision ", type.keyword("x-precision"));
		List<Json> named = type.keyword("x-constraints").items();
		if (!named.isEmpty()) {
			constraints.add(Messages.list(named, (name) -> Messages.shorten(name.text())));
		}
		return constraints;
	}

	private static void add(List<String> constraints, String label, Json value) {
		if (!value.isNull()) {
			constraints.add(label + Messages.shorten(value.text()));
		}
	}

}
