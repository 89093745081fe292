package io.rpcnet.internal.cli.report;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.rpcnet.internal.cli.call.Catalog;
import io.rpcnet.internal.cli.connection.CallFailedException;
import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.session.NodeIds;
import io.rpcnet.internal.cli.terminal.Times;

/**
 * Checks a cluster with the views of its nodes. A problem that several nodes detect is
 * reported once.
 */
public final class ClusterChecks {

	/** Differences of clocks below this need no attention. */
	private static final Duration TOLERANCE = Duration.ofSeconds(2);

	/**
	 * As nodes do, warn this long before a certificate expires, or in its last quarter.
	 */
	private static final Duration WARNING = Duration.ofDays(30);

	private ClusterChecks() {
	}

	public static Check responses(List<Json> nodes) {
		List<String> problems = nodes.stream()
			.filter(ClusterChecks::isUnresponsive)
			.map(ClusterChecks::describeUnresponsive)
			.toList();
		return new Check("Do all nodes answer?", "Do all nodes respond?", problems, "A node is down");
	}

	/** A node that lacks a view, or denies access to it, has responded. */
	public static boolean isUnresponsive(Json entry) {
		String status = entry.text("status");
		return !status.isEmpty() && !status.equals("UNIMPLEMENTED") && !deniesAccess(entry);
	}

	public static String describeUnresponsive(Json entry) {
		return "%s does not respond: %s".formatted(label(entry), entry.text("failure"));
	}

	public static boolean deniesAccess(Json entry) {
		return CallFailedException.isRefusal(entry.text("status"));
	}

	/** Return the labels of the nodes that respond, but deny access to this caller. */
	public static List<String> denying(List<Json> nodes) {
		return nodes.stream().filter(ClusterChecks::deniesAccess).map(ClusterChecks::label).toList();
	}

	public static Check failed(List<Json> clusters) {
		return new Check("Are all nodes back that failed in the last ten minutes?",
				"Have all nodes that failed in the last ten minutes rejoined or been replaced?",
				problems(clusters, "failed", "%s failed at %s", "time"), "A node is down");
	}

	public static Check unreachable(List<Json> clusters) {
		return new Check("Can nodes connect to the ones that they call?",
				"Can all nodes connect to the nodes that they call?",
				problems(clusters, "unreachable", "%s cannot be reached: %s", "reason"),
				"Calls are blocked but gossip works");
	}

	private static List<String> problems(List<Json> nodes, String list, String format, String detail) {
		NodeGroups seen = new NodeGroups();
		for (Json node : nodes) {
			for (Json entry : node.at("view").items(list)) {
				seen.add(format.formatted(entry.text("label"), entry.text(detail)), label(node));
			}
		}
		return seen.describe("%s (seen by %s)");
	}

	public static Check members(List<Json> clusters) {
		NodeGroups seen = new NodeGroups();
		for (Json node : clusters) {
			// Each director has its own attached workers, and they see no members
			long members = node.at("view")
				.stream("members")
				.filter((member) -> !NodeIds.isAttached(member.text("id")))
				.count();
			if (members > 0) {
				seen.add("%d members".formatted(members), label(node));
			}
		}
		return new Check("Do all nodes see the same members?", seen.differences(), "Nodes do not find each other");
	}

	/** Nodes with the same role and contracts run the same application. */
	public static Check versions(List<Json> nodes) {
		Map<String, NodeGroups> applications = new LinkedHashMap<>();
		for (Json entry : nodes) {
			Json node = entry.at("node");
			String version = node.text("applicationVersion");
			String application = node.text("role") + Catalog.names(node.items("contracts"));
			if (!version.isEmpty()) {
				applications.computeIfAbsent(application, (key) -> new NodeGroups()).add(version, label(entry));
			}
		}
		List<String> problems = applications.values().stream().flatMap((same) -> same.differences().stream()).toList();
		return new Check("Do nodes with the same services have the same version?", problems, "Update and roll back");
	}

	/** Return a note for each contract that applications with different names export. */
	public static List<String> sharedContracts(List<Json> clusters) {
		Map<String, Set<String>> owners = new TreeMap<>();
		for (Json node : clusters) {
			for (Json member : node.at("view").items("members")) {
				String application = member.text("application");
				if (!application.isEmpty()) {
					Catalog.names(member.items("contracts"))
						.forEach((name) -> owners.computeIfAbsent(name, (key) -> new TreeSet<>()).add(application));
				}
			}
		}
		owners.values().removeIf((applications) -> applications.size() == 1);
		String note = "The applications %s all export the contract '%s'. They may share its calls, unless "
				+ "callers and directors set its 'peer-identities'.";
		return owners.entrySet().stream().map((shared) -> note.formatted(shared.getValue(), shared.getKey())).toList();
	}

	public static Check certificates(List<Json> nodes, Instant now) {
		List<String> problems = new ArrayList<>();
		for (Json node : nodes) {
			for (Json certificate : node.at("view").items("certificates")) {
				Instant end = Times.read(certificate.at("notAfter"));
				Duration quarter = Duration.between(Times.read(certificate.at("notBefore")), end).dividedBy(4);
				if (now.isAfter(end.minus((quarter.compareTo(WARNING) < 0) ? quarter : WARNING))) {
					problems.add("%s: '%s' of bundle '%s' expires on %s".formatted(label(node), name(certificate),
							certificate.text("bundle"), certificate.text("notAfter")));
				}
			}
			for (Json update : node.at("view").items("updates")) {
				if (update.text("result").equals("REFUSED")) {
					problems.add("%s: the updated files of bundle '%s' were rejected: %s".formatted(label(node),
							update.text("bundle"), update.text("problem")));
				}
			}
		}
		return new Check("Are all certificates valid for long enough?", problems, "A certificate expires");
	}

	// The certificates of cert-manager have no subject
	private static String name(Json certificate) {
		String subject = certificate.text("subject");
		List<Json> names = certificate.items("alternativeNames");
		return !subject.isEmpty() ? subject
				: !names.isEmpty() ? names.get(0).text() : "serial=" + certificate.text("serialNumber");
	}

	public static Check drains(List<Json> nodes, Instant now) {
		List<String> problems = new ArrayList<>();
		for (Json node : nodes) {
			String state = node.at("view").text("drain");
			if (!state.isEmpty() && !state.equals("ACTIVE")) {
				Json since = node.at("view").at("drainSince");
				problems.add("%s is %s%s. %s".formatted(label(node), state,
						since.isNull() ? "" : " for " + Times.describe(Duration.between(Times.read(since), now)),
						howToResume(label(node))));
			}
			else if (node.at("view").at("refusing").isTrue()) {
				problems.add("%s is not ready, and its 'rpcnet.lifecycle.readiness-mode' is 'strict'."
					.formatted(label(node)));
			}
		}
		return new Check("Do all nodes take calls?", "Do all nodes accept calls?", problems, "A node is not ready");
	}

	// On Kubernetes, no certificate has the permission that the command needs
	public static String howToResume(String label) {
		return "Run the 'resume' script on that node, or 'rpcnet resume %s' if you have the 'rpcnet:control' permission."
			.formatted(label);
	}

	public static Check regions(List<Json> workers) {
		List<String> problems = new ArrayList<>();
		for (Json node : workers) {
			for (Json region : node.at("view").items("regions")) {
				if (!region.at("connected").isTrue()) {
					problems.add("%s is not connected to '%s': %s".formatted(label(node), region.text("name"),
							region.text("obstacle")));
				}
			}
		}
		return new Check("Are directors connected to the other regions?", problems, "Calls leave the region");
	}

	/**
	 * Compare the clocks of nodes with this one.
	 * @param requested when the views were requested
	 * @param responded when all nodes had responded
	 */
	public static Check clocks(List<Json> calls, Instant requested, Instant responded) {
		List<String> problems = new ArrayList<>();
		for (Json node : calls) {
			Json reported = node.at("view").at("time");
			Instant time = reported.isNull() ? requested : Times.read(reported);
			if (time.isBefore(requested.minus(TOLERANCE)) || time.isAfter(responded.plus(TOLERANCE))) {
				boolean behind = time.isBefore(requested);
				problems.add("%s is %s %s this machine".formatted(label(node),
						Times.describe(behind ? Duration.between(time, requested) : Duration.between(responded, time)),
						behind ? "behind" : "ahead of"));
			}
		}
		return new Check("Do all clocks agree?", "Are all clocks synchronized?", problems, "Clocks differ");
	}

	public static String label(Json entry) {
		return entry.at("node").text("label");
	}

}
