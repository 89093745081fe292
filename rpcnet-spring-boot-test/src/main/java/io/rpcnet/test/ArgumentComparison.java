package io.rpcnet.test;

import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Compares the arguments that callers of a method send with those that it takes now.
 *
 * @param method the method
 * @param findings records the changes
 */
record ArgumentComparison(MethodVersions method, Findings findings) {

	private static final String BY_NAME = "callers of %s that pass arguments by name, over HTTP or with 'rpcnet call', fail";

	private static final String OTHER_CLIENTS = "calls to %s fail, or their arguments are misread without an error, if they come from another RSocket client";

	void compare() {
		List<JsonNode> known = List.copyOf(this.method.before().path("arguments").values());
		List<JsonNode> current = List.copyOf(this.method.now().path("arguments").values());
		// A single value is sent as it is, and several are sent as an array
		boolean alone = !this.method.before().has("stream") && (known.size() == 1) != (current.size() == 1);
		boolean otherForm = !current.isEmpty() && (known.isEmpty() || alone);
		String change = "'%s' takes %s instead of %s".formatted(this.method.name(), count(current), count(known));
		if (otherForm && current.size() < known.size()) {
			this.findings.add(change, Findings.LOST);
		}
		else if (areMoved(names(known), names(current))) {
			this.findings.add("the arguments of '%s' are now %s instead of %s".formatted(this.method.name(),
					names(current), names(known)), "callers of %s send values in the wrong order");
		}
		else {
			if (otherForm) {
				this.findings.warn(change, OTHER_CLIENTS);
			}
			compareEach(otherForm ? known.stream().map(ArgumentComparison::inArray).toList() : known, current);
		}
	}

	// Bytes are raw only as the single argument, and the server reads both forms
	private static JsonNode inArray(JsonNode argument) {
		boolean raw = argument.path("contentMediaType").asString("").equals("application/octet-stream");
		return raw ? ((ObjectNode) argument).deepCopy().put("contentEncoding", "base64").without("contentMediaType")
				: argument;
	}

	private void compareEach(List<JsonNode> known, List<JsonNode> current) {
		for (int i = 0; i < Math.max(known.size(), current.size()); i++) {
			if (i >= current.size()) {
				this.findings.add(place(known, i) + " was removed", Findings.LOST);
			}
			else if (i < known.size()) {
				compareNames(name(known.get(i)), name(current.get(i)), place(known, i));
				PayloadComparison.run(this.method.argumentBefore(known.get(i)), this.method.now(current.get(i)),
						place(known, i), this.findings);
			}
			else if (ConstraintComparison.rejectsAbsence(this.method.now(current.get(i)))) {
				this.findings.add(place(current, i) + " is new and required", "calls to %s without it fail");
			}
		}
	}

	private void compareNames(String before, String now, String place) {
		if (!before.isEmpty() && !before.equals(now)) {
			this.findings.warn(now.isEmpty() ? place + " was compiled without its name"
					: "%s was renamed to '%s'".formatted(place, now), BY_NAME);
		}
	}

	private static String count(List<JsonNode> arguments) {
		return switch (arguments.size()) {
			case 0 -> "no arguments";
			case 1 -> "one argument";
			default -> arguments.size() + " arguments";
		};
	}

	private static String name(JsonNode argument) {
		return argument.path("name").asString("");
	}

	private static List<String> names(List<JsonNode> arguments) {
		return arguments.stream().map(ArgumentComparison::name).toList();
	}

	private static boolean areMoved(List<String> names, List<String> others) {
		return names.stream()
			.anyMatch(
					(name) -> !name.isEmpty() && others.contains(name) && others.indexOf(name) != names.indexOf(name));
	}

	private String place(List<JsonNode> arguments, int position) {
		String name = arguments.get(position).path("name").asString(String.valueOf(position + 1));
		return "the argument '%s' of '%s'".formatted(name, this.method.name());
	}

}
