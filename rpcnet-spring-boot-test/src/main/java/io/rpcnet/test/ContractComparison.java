package io.rpcnet.test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.JsonNode;

import io.rpcnet.internal.schema.ContractDescription;

/**
 * Compares a contract that callers know with the one that the application exports now.
 */
final class ContractComparison {

	private final ContractChanges breaking = new ContractChanges();

	private final ContractChanges warnings = new ContractChanges();

	private ContractComparison() {
	}

	/**
	 * Find the changes that affect callers.
	 * @param known the contracts that callers know, by name and version
	 * @param current those of the application
	 */
	static Result compare(Map<String, JsonNode> known, Map<String, JsonNode> current) {
		List<String> breaking = new ArrayList<>();
		List<String> warnings = new ArrayList<>();
		known.forEach((contract, description) -> {
			JsonNode exported = current.get(contract);
			if (exported == null) {
				breaking.add("%s: no service exports this contract anymore, so all calls fail.".formatted(contract));
				return;
			}
			ContractComparison comparison = new ContractComparison();
			description.path("methods")
				.propertyNames()
				.forEach((name) -> comparison.compare(new MethodVersions(name, new ContractDescription(description),
						new ContractDescription(exported))));
			breaking.addAll(comparison.breaking.sentences(contract));
			warnings.addAll(comparison.warnings.sentences(contract));
		});
		return new Result(List.copyOf(breaking), List.copyOf(warnings));
	}

	private void compare(MethodVersions method) {
		String name = method.name();
		String interaction = method.before().path("interaction").asString("");
		String other = method.now().path("interaction").asString("");
		if (method.now().isMissingNode()) {
			this.breaking.add("the method '%s' was removed".formatted(name), "its callers fail", name);
			return;
		}
		if (!interaction.equals(other)) {
			this.breaking.add("'%s' changed from %s to %s".formatted(name, interaction, other), "calls to %s fail",
					name);
			return;
		}
		if (method.before().has("idempotent") && !method.now().has("idempotent")) {
			this.breaking.add("'%s' is no longer idempotent".formatted(name),
					"callers of %s may still retry a call after a failure", name);
		}
		compareRequest(method, new Findings(Direction.REQUEST, method, this.breaking, this.warnings));
		Findings response = new Findings(Direction.RESPONSE, method, this.breaking, this.warnings);
		compareResult(method, response);
		compareErrors(method, response);
	}

	private static void compareRequest(MethodVersions method, Findings findings) {
		new ArgumentComparison(method, findings).compare();
		if (method.before().has("stream")) {
			PayloadComparison.run(method.before(method.before().get("stream")), method.now(method.now().path("stream")),
					"each item that '%s' takes".formatted(method.name()), findings);
		}
	}

	private static void compareResult(MethodVersions method, Findings findings) {
		if (method.before().has("response") && method.now().has("response")) {
			PayloadComparison.run(method.before(method.before().get("response")),
					method.now(method.now().get("response")), "the result of '%s'".formatted(method.name()), findings);
		}
		else if (method.before().has("response")) {
			findings.add("'%s' no longer returns a value".formatted(method.name()), "callers of %s get null or zero");
		}
	}

	private static void compareErrors(MethodVersions method, Findings findings) {
		JsonNode known = method.before().path("errors");
		JsonNode current = method.now().path("errors");
		List<String> added = current.propertyNames().stream().filter((type) -> !known.has(type)).sorted().toList();
		known.forEachEntry((type, before) -> {
			JsonNode now = current.path(type);
			if (!now.isMissingNode()) {
				compareError(type, before, now, method, findings);
			}
			else if (!added.isEmpty()) {
				findings.add("the error '%s' was replaced by '%s'".formatted(type, String.join("' or '", added)),
						"callers of %s get an RpcException instead of the exception that they catch");
			}
		});
	}

	private static void compareError(String type, JsonNode before, JsonNode now, MethodVersions method,
			Findings findings) {
		if (!before.path("status").equals(now.path("status"))) {
			findings.warn(
					"the error '%s' now has the status %s instead of %s".formatted(type,
							now.path("status").asString(""), before.path("status").asString("")),
					"callers of %s that check the status no longer recognize it");
		}
		PayloadComparison.run(method.before(before.path("details")), method.now(now.path("details")),
				"the error '%s'".formatted(type), findings);
	}

	/**
	 * The changes of all contracts, one sentence each.
	 *
	 * @param breaking those that break callers
	 * @param warnings those that affect only some kinds of callers or values
	 */
	record Result(List<String> breaking, List<String> warnings) {

	}

}
