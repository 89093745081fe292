package io.rpcnet.internal.cli.call;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.connection.CallFailedException;
import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.session.NodeClient;

/**
 * Explains a missing contract: a director describes a forwarded contract only while one
 * of its workers accepts calls.
 */
public final class DrainingWorkers {

	private DrainingWorkers() {
	}

	/**
	 * Return an error if a node reports that all workers of a contract are draining,
	 * otherwise null.
	 * @param name the name of the contract or of one of its methods
	 * @param version the version of the contract, or 0 for any
	 */
	public static @Nullable CallFailedException find(NodeClient node, String name, int version) {
		List<Json> workers;
		try {
			workers = node.view("cluster")
				.stream("members")
				.filter((member) -> exports(member, name, version))
				.toList();
		}
		catch (CallFailedException ex) {
			// The missing contract is the more useful error
			return null;
		}
		if (workers.isEmpty() || !workers.stream().allMatch(DrainingWorkers::isDraining)) {
			return null;
		}
		return failure("All nodes that serve '%s' are draining: %s.".formatted(name,
				String.join(", ", workers.stream().map((worker) -> worker.text("label")).toList())));
	}

	private static boolean exports(Json member, String name, int version) {
		List<String> names = List.of(name, MethodName.of(name).contract());
		return member.stream("contracts")
			.anyMatch((contract) -> names.contains(contract.text("name"))
					&& (version == 0 || contract.number("version") == version));
	}

	static boolean isDraining(Json member) {
		return member.text("state").equals("DRAINING");
	}

	static CallFailedException failure(String message) {
		return new CallFailedException("UNAVAILABLE", message, "Run 'rpcnet resume NODE' to return a node to service.");
	}

}
