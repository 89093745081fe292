package io.rpcnet.behaviour;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import org.awaitility.Awaitility;
import org.springframework.beans.BeanUtils;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContext;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * One thread that sends one-way calls as fast as it can, to a slow handler whose workers
 * are replaced meanwhile. Each worker stops with a long queue.
 */
public final class OneWayBurst {

	private static final Mono<Void> WORK = Mono.delay(Duration.ofMillis(5)).then();

	private final TestCluster cluster;

	private volatile boolean restarted;

	OneWayBurst(TestCluster cluster) {
		this.cluster = cluster;
	}

	/**
	 * Send small and large calls, in a JVM whose heap is smaller than their sum.
	 * @param arguments the class of the topology
	 */
	public static void main(String[] arguments) throws Exception {
		Topology topology = (Topology) BeanUtils.instantiateClass(Class.forName(arguments[0]));
		try (TestCluster cluster = new TestCluster(topology, TestNodes.WorkerApplication.class)) {
			cluster.start();
			new OneWayBurst(cluster).assertEachRunsOnce(4000, 10);
		}
		System.exit(0);
	}

	/**
	 * Send the calls during a rolling restart.
	 * @param calls the least number of calls
	 * @param largeEvery one in this many calls has 1 MB
	 */
	void assertEachRunsOnce(int calls, int largeEvery) throws IOException {
		Worker first = startWorker();
		CompletableFuture<List<String>> sent = CompletableFuture.supplyAsync(() -> send(calls, largeEvery),
				(task) -> new Thread(task, "burst").start());
		try {
			Worker second = startWorker();
			assertThat(first.shutDown()).succeedsWithin(SOON);
			// For a while, no worker is left
			assertThat(second.shutDown()).succeedsWithin(SOON);
			startWorker();
		}
		finally {
			this.restarted = true;
		}
		List<String> ids = sent.join();
		Ledger ledger = this.cluster.ledger();
		Awaitility.await()
			.atMost(SOON)
			.untilAsserted(() -> assertThat(ids).filteredOn((id) -> ledger.executions(id).isEmpty()).isEmpty());
		assertThat(ids).filteredOn((id) -> ledger.executions(id).size() > 1).isEmpty();
	}

	private Worker startWorker() throws IOException {
		return this.cluster.startWorker("--rpcnet.node.tags.burst=yes", "--rpcnet.server.handlers.max-threads=2",
				"--rpcnet.lifecycle.drain-timeout=100ms");
	}

	@SuppressWarnings("try")
	private List<String> send(int calls, int largeEvery) {
		List<String> ids = new ArrayList<>();
		Reports reports = this.cluster.client(Reports.class);
		try (RpcContext.Scope scope = RpcContext.ofTags(Map.of("burst", "yes")).makeCurrent()) {
			while (ids.size() < calls || !this.restarted) {
				String id = this.cluster.ledger().newId(Model.ONE_WAY);
				this.cluster.ledger().holdUntil(id, WORK);
				ids.add(id);
				reports.submit(id, new byte[(ids.size() % largeEvery == 0) ? 1 << 20 : 8]);
			}
		}
		return ids;
	}

}
