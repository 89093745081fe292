package io.rpcnet.behaviour.http;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import io.rpcnet.behaviour.AttachedTopology;
import io.rpcnet.behaviour.DirectTopology;
import io.rpcnet.behaviour.DirectorTopology;
import io.rpcnet.behaviour.Jobs;
import io.rpcnet.behaviour.TestCluster;
import io.rpcnet.behaviour.TestNodes;
import io.rpcnet.behaviour.Topology;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that no timeout ends an idle stream. One test covers all topologies, so that the
 * pause passes only once.
 */
@Tag("slow")
class IdleStreamTests {

	/** Longer than Tomcat's timeout of asynchronous requests, and the write timeout. */
	private static final Duration PAUSE = Duration.ofSeconds(33);

	private final List<TestCluster> clusters = new ArrayList<>();

	@AfterEach
	void closeClusters() throws IOException {
		this.clusters.forEach(TestCluster::shutDown);
		for (TestCluster cluster : this.clusters) {
			cluster.close();
		}
	}

	@Test
	void streamLastsMoreThanThirtySeconds() throws IOException {
		Map<String, CompletableFuture<List<String>>> streams = new LinkedHashMap<>();
		streams.put("member", openStream(new DirectTopology()));
		streams.put("director", openStream(new DirectorTopology()));
		streams.put("attached", openStream(new HttpDirectorTopology(WebStack.MVC, new AttachedTopology())));
		for (WebStack stack : WebStack.values()) {
			streams.put(stack + " member", openStream(new HttpDirectTopology(stack)));
			streams.put(stack + " director", openStream(new HttpDirectorTopology(stack, new DirectorTopology())));
		}
		streams.forEach((name, items) -> assertThat(items).as(name)
			.succeedsWithin(SOON.plus(PAUSE))
			.isEqualTo(List.of("idle", "end")));
	}

	private CompletableFuture<List<String>> openStream(Topology topology) throws IOException {
		TestCluster cluster = new TestCluster(topology, TestNodes.WorkerApplication.class);
		this.clusters.add(cluster);
		cluster.start();
		cluster.ledger().holdUntil("idle", Mono.delay(PAUSE).then());
		return cluster.client(Jobs.class).stream("idle").collectList().toFuture();
	}

}
