package io.rpcnet.internal.cli.diagnosis;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.report.ClusterChecks;
import io.rpcnet.internal.cli.session.NodeClient;
import io.rpcnet.internal.cli.session.NodeIds;
import io.rpcnet.internal.cli.session.Target;

/**
 * Collects the summaries for a diagnosis.
 *
 * @param target the cluster, and the identity of the operator
 */
public record DiagnosisQuery(Target target) {

	/** Direct connections must not delay the command beyond this time. */
	private static final Duration MAX_WAIT = Duration.ofMillis(2500);

	/** Unless the first query has taken too long already. */
	private static final Duration MIN_MAX_WAIT = Duration.ofMillis(700);

	private static final int MAX_DIRECT = 32;

	/**
	 * Query all nodes through one, and then directly those that grant the operator more
	 * than that node.
	 */
	public Diagnosis run(NodeClient node) {
		long deadline = System.nanoTime() + MAX_WAIT.toNanos();
		return complete(summaries(() -> node.views("summary").get(0)), deadline);
	}

	// The first query opens connections and loads classes, for which busy nodes need more
	// time
	static List<Json> summaries(Supplier<List<Json>> query) {
		List<Json> entries = query.get();
		long missing = entries.stream().filter(ClusterChecks::isUnresponsive).count();
		return (2 * missing > entries.size()) ? query.get() : entries;
	}

	/**
	 * Complete summaries that were requested before, by a deadline of
	 * {@code System.nanoTime()}.
	 */
	public Diagnosis complete(List<Json> entries, long deadline) {
		Diagnosis diagnosis = new Diagnosis(entries, Instant.now());
		List<Json> incomplete = Stream
			.concat(diagnosis.withoutDetails().stream(), entries.stream().filter(ClusterChecks::deniesAccess))
			.toList();
		boolean attached = incomplete.stream().anyMatch((entry) -> NodeIds.isAttached(NodeIds.of(entry)));
		long maxWait = Math.max(deadline - System.nanoTime(), MIN_MAX_WAIT.toNanos());
		List<CompletableFuture<List<Json>>> direct = Stream
			.concat(entries.stream().filter((entry) -> attached && entry.at("view").number("attached") > 0),
					incomplete.stream())
			.distinct()
			.limit(MAX_DIRECT)
			.map((entry) -> CompletableFuture.supplyAsync(() -> queryDirectly(entry), DiagnosisQuery::startDaemon)
				.exceptionally((unreachable) -> List.of())
				.completeOnTimeout(List.of(), maxWait, TimeUnit.NANOSECONDS))
			.toList();
		Map<String, Json> all = new LinkedHashMap<>();
		Stream.concat(entries.stream(), direct.stream().flatMap((query) -> query.join().stream()))
			.forEach((entry) -> all.merge(NodeIds.of(entry), entry,
					(forwarded, own) -> own.at("view").isNull() ? forwarded : own));
		return direct.isEmpty() ? diagnosis : new Diagnosis(List.copyOf(all.values()), Instant.now());
	}

	/** Return the entries of a node and of its attached workers. */
	private List<Json> queryDirectly(Json entry) {
		try (NodeClient node = this.target.connectDirectly(entry.at("node"))) {
			if (node == null) {
				return List.of();
			}
			Json view = node.view("summary");
			List<Json> entries = new ArrayList<>(List.of(Json.EMPTY.with("node", entry.at("node")).with("view", view)));
			if (view.number("attached") > 0) {
				entries.addAll(node.request("rpcnet.Node.attached", Json.of("summary")).items());
			}
			return entries;
		}
	}

	private static void startDaemon(Runnable task) {
		Thread thread = new Thread(task, "rpcnet-direct");
		thread.setDaemon(true);
		thread.start();
	}

}
