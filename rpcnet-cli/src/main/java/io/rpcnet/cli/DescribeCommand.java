package io.rpcnet.cli;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.rpcnet.cli.connection.Address;
import io.rpcnet.cli.connection.CallFailedException;
import io.rpcnet.cli.json.Json;

/**
 * Shows which contracts there are, or what the methods of one take and return.
 */
final class DescribeCommand {

	private final Session session;

	DescribeCommand(Session session) {
		this.session = session;
	}

	void run() {
		if (this.session.line().words().isEmpty()) {
			list();
		}
		else {
			describe(this.session.line().require("a contract or a method").get(0));
		}
	}

	private void list() {
		Map<String, Json> contracts = new TreeMap<>();
		CallFailedException reason = null;
		for (Address address : this.session.target().addresses()) {
			try (Node node = this.session.target().connect(address)) {
				Catalog catalog = Catalog.all(node);
				catalog.forwarded().forEach((name) -> contracts.putIfAbsent(name, Json.EMPTY.with("name", name)));
				catalog.contracts()
					.forEach((contract) -> contracts.merge(Catalog.name(contract), contract, DescribeCommand::newer));
			}
			catch (CallFailedException ex) {
				reason = (reason != null) ? reason : ex;
			}
		}
		if (contracts.isEmpty() && reason != null) {
			throw reason;
		}
		if (this.session.json()) {
			contracts.values().forEach((contract) -> this.session.terminal().print(contract, true));
			return;
		}
		Table table = new Table("CONTRACT", "VERSION", "METHODS");
		contracts.forEach((name, contract) -> table.add(name, contract.at("version").text(),
				String.join(", ", Catalog.names(contract.at("methods").items()))));
		this.session.terminal().print(table);
	}

	private static Json newer(Json one, Json other) {
		return (one.at("version").number() > other.at("version").number()) ? one : other;
	}

	private void describe(String name) {
		CallFailedException reason = null;
		for (Address address : this.session.target().addresses()) {
			try (Node node = this.session.target().connect(address)) {
				if (describe(node, name)) {
					return;
				}
			}
			catch (CallFailedException ex) {
				reason = (reason != null) ? reason : ex;
			}
		}
		throw (reason != null) ? reason
				: new CallFailedException("UNIMPLEMENTED", "None of the queried nodes describes '%s'.".formatted(name),
						"Run 'rpcnet describe' to list the contracts.");
	}

	private boolean describe(Node node, String name) {
		// A name with a dot may be that of a contract or of a method
		List<Json> methods = Catalog.of(node, name).methods();
		int end = name.lastIndexOf('.');
		if (methods.isEmpty() && end > 0) {
			methods = Catalog.of(node, name.substring(0, end))
				.methods()
				.stream()
				.filter((method) -> Catalog.name(method).equals(name.substring(end + 1)))
				.toList();
		}
		boolean several = methods.stream().mapToLong((method) -> method.at("version").number()).distinct().count() > 1;
		for (Json method : methods) {
			String version = several ? "  (version %s)".formatted(method.at("version").text()) : "";
			this.session.terminal()
				.print(this.session.json() ? method.toString()
						: Method.of(method).describe() + errors(method) + version);
		}
		return !methods.isEmpty();
	}

	private static String errors(Json method) {
		List<String> errors = method.at("errors").items().stream().map(DescribeCommand::error).toList();
		return errors.isEmpty() ? "" : "  throws " + String.join(", ", errors);
	}

	private static String error(Json error) {
		Json details = error.at("details");
		return error.at("type").text()
				+ (details.at("properties").fields().isEmpty() ? "" : " " + Schema.of(details).describe());
	}

}
