package io.rpcnet.internal.cli.diagnosis;

import java.time.Duration;
import java.time.Instant;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.rpcnet.cli.json.Json;
import io.rpcnet.internal.cli.report.ClusterChecks;
import io.rpcnet.internal.cli.session.NodeClient;
import io.rpcnet.internal.cli.session.Target;

/**
 * Collects the summaries for a diagnosis.
 *
 * @param target the cluster, and the identity of the operator
 */
public record DiagnosisQuery(Target target) {

	/** Direct connections must not delay the command beyond this time. */
	private static final Duration PATIENCE = Duration.ofMillis(2500);

	private static final int MAX_DIRECT = 32;

	/**
	 * Query all nodes through one, and then directly those that grant the operator more
	 * than that node.
	 */
	public Diagnosis run(NodeClient node) {
		long deadline = System.nanoTime() + PATIENCE.toNanos();
		return complete(node.optionalViews("summary"), deadline);
	}

	/**
	 * Complete summaries that were requested before, by a deadline of
	 * {@code System.nanoTime()}.
	 */
	public Diagnosis complete(List<Json> entries, long deadline) {
		Diagnosis diagnosis = new Diagnosis(entries, Instant.now());
		Map<Json, CompletableFuture<Json>> direct = new IdentityHashMap<>();
		Stream.concat(diagnosis.withoutDetails().stream(), entries.stream().filter(ClusterChecks::deniesAccess))
			.limit(MAX_DIRECT)
			.forEach((entry) -> direct.put(entry,
					CompletableFuture.supplyAsync(() -> queryDirectly(entry), DiagnosisQuery::startDaemon)
						.exceptionally((unreachable) -> entry)
						.completeOnTimeout(entry, deadline - System.nanoTime(), TimeUnit.NANOSECONDS)));
		return direct.isEmpty() ? diagnosis
				: new Diagnosis(entries.stream()
					.map((entry) -> direct.getOrDefault(entry, CompletableFuture.completedFuture(entry)).join())
					.toList(), Instant.now());
	}

	private Json queryDirectly(Json entry) {
		try (NodeClient node = this.target.connectDirectly(entry.at("node"))) {
			return (node != null) ? Json.EMPTY.with("node", entry.at("node")).with("view", node.view("summary"))
					: entry;
		}
	}

	private static void startDaemon(Runnable task) {
		Thread thread = new Thread(task, "rpcnet-direct");
		thread.setDaemon(true);
		thread.start();
	}

}
