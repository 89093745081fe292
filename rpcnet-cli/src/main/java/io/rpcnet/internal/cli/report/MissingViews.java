package io.rpcnet.internal.cli.report;

import java.util.List;
import java.util.function.Predicate;

import io.rpcnet.internal.cli.json.Json;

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
		return group(entries, relevant).describe("Not checked (%s): %s");
	}

	/**
	 * Return the sentences for a command that shows the views instead of checking them.
	 */
	public static List<String> asUnknown(List<Json> entries) {
		return group(entries, (node) -> true).describe("Unknown (%s): %s");
	}

	private static NodeGroups group(List<Json> entries, Predicate<Json> relevant) {
		NodeGroups missing = new NodeGroups();
		for (Json entry : entries) {
			if (entry.at("view").isNull() && relevant.test(entry.at("node"))) {
				missing.add(reason(entry), ClusterChecks.label(entry));
			}
			if (lacksAttached(entry)) {
				missing.add("no report", "the attached workers of " + ClusterChecks.label(entry));
			}
		}
		return missing;
	}

	/** Return whether a director has not sent the views of its attached workers. */
	public static boolean lacksAttached(Json entry) {
		return entry.at("view").at("attachedMissing").isTrue();
	}

	public static boolean hasNoListener(Json entry) {
		return entry.at("view").isNull() && entry.text("status").isEmpty();
	}

	/** Return why a node has sent no view. */
	public static String reason(Json entry) {
		if (ClusterChecks.deniesAccess(entry)) {
			return "access denied";
		}
		return ClusterChecks.isUnresponsive(entry) ? "no response" : "no report";
	}

}
