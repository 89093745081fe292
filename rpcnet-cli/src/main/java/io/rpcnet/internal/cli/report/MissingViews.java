package io.rpcnet.internal.cli.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import io.rpcnet.cli.connection.CallFailedException;
import io.rpcnet.cli.json.Json;

/**
 * Explains which nodes a check could not see.
 */
public final class MissingViews {

	private MissingViews() {
	}

	/**
	 * Return a sentence for each reason why views are missing.
	 * @param entries the response of {@code rpcnet.Node.views}
	 */
	public static List<String> of(List<Json> entries) {
		return of(entries, (node) -> true);
	}

	/**
	 * Return a sentence for each reason why the views of relevant nodes are missing.
	 * @param entries the response of {@code rpcnet.Node.views}
	 * @param relevant selects the nodes to which the check applies
	 */
	public static List<String> of(List<Json> entries, Predicate<Json> relevant) {
		Map<String, List<String>> labels = new LinkedHashMap<>();
		for (Json entry : entries) {
			if (entry.at("view").isNull() && relevant.test(entry.at("node"))) {
				labels.computeIfAbsent(reason(entry.text("status")), (key) -> new ArrayList<>())
					.add(entry.at("node").text("label"));
			}
			if (lacksAttached(entry)) {
				labels.computeIfAbsent("no report", (key) -> new ArrayList<>())
					.add("the attached workers of " + entry.at("node").text("label"));
			}
		}
		List<String> sentences = new ArrayList<>();
		labels.forEach(
				(reason, names) -> sentences.add("Not checked (%s): %s".formatted(reason, String.join(", ", names))));
		return sentences;
	}

	/** Return whether a director has not sent the views of its attached workers. */
	public static boolean lacksAttached(Json entry) {
		return entry.at("view").at("attachedMissing").isTrue();
	}

	public static boolean hasNoListener(Json entry) {
		return entry.at("view").isNull() && entry.text("status").isEmpty();
	}

	private static String reason(String status) {
		if (CallFailedException.isRefusal(status)) {
			return "access denied";
		}
		return List.of("", "UNIMPLEMENTED", "NOT_FOUND").contains(status) ? "older RpcNet version" : "no response";
	}

}
