package io.rpcnet.internal.cloud;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.Node;
import io.rpcnet.internal.balancer.discovery.NodeDiscovery.ServedContract;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DiscoveredNodes} with instances as Consul describes them.
 */
class DiscoveredNodesTests {

	private volatile List<ServiceInstance> instances = List.of();

	private final DiscoveredNodes nodes = new DiscoveredNodes(
			List.of(new ServedContract("shop.Stock", 1, "stock", 7945)), (service) -> this.instances);

	@AfterEach
	void close() {
		this.nodes.close();
	}

	@Test
	void instancesOfDifferentHostsMayHaveTheSameId() {
		find(instance("10.0.0.1", Map.of()), instance("10.0.0.2", Map.of()), instance("10.0.0.3", Map.of()));
		assertThat(this.nodes.all()).extracting(Node::rpcAddress)
			.containsExactlyInAnyOrder("10.0.0.1:7945", "10.0.0.2:7945", "10.0.0.3:7945");
		assertThat(this.nodes.all()).extracting(Node::id).doesNotHaveDuplicates().contains("stock-8080");
	}

	@Test
	void whenTheOrderOfEqualIdsChangesThenNodesStay() {
		ServiceInstance first = instance("10.0.0.1", Map.of());
		ServiceInstance second = instance("10.0.0.2", Map.of());
		ServiceInstance third = instance("10.0.0.3", Map.of());
		find(first, second);
		List<ClusterEvent> events = new CopyOnWriteArrayList<>();
		this.nodes.addListener(events::add);
		find(third, second, first);
		find(second, third);
		assertThat(events).extracting((event) -> event.node().rpcAddress())
			.containsExactly("10.0.0.3:7945", "10.0.0.1:7945");
	}

	@Test
	void metadataMayHaveNamesWithoutDots() {
		find(instance("10.0.0.1",
				Map.of("rpcnet-port", "7000", "tags-gpu", "true", "tags-disk", "slow", "tags.disk", "fast")));
		Node node = this.nodes.all().get(0);
		assertThat(node.rpcAddress()).isEqualTo("10.0.0.1:7000");
		assertThat(node.tags()).containsOnly(Map.entry("gpu", "true"), Map.entry("disk", "fast"));
	}

	@Test
	void instanceWithoutAnAddressIsLeftOut() {
		this.instances = List.of(instance("no host", Map.of()), instance("10.0.0.1", Map.of()));
		this.nodes.refreshSoon();
		Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> this.nodes.all().size() == 1);
		assertThat(this.nodes.all().get(0).rpcAddress()).isEqualTo("10.0.0.1:7945");
	}

	@Test
	void listenerThatFailsDoesNotConcernOthers() {
		List<ClusterEvent> events = new CopyOnWriteArrayList<>();
		this.nodes.addListener((event) -> {
			throw new IllegalStateException("fails");
		});
		this.nodes.addListener(events::add);
		find(instance("10.0.0.1", Map.of()));
		Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> events.size() == 1);
	}

	private static ServiceInstance instance(String host, Map<String, String> metadata) {
		return new DefaultServiceInstance("stock-8080", "stock", host, 8080, false, metadata);
	}

	private void find(ServiceInstance... found) {
		this.instances = List.of(found);
		this.nodes.refreshSoon();
		Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> this.nodes.all().size() == found.length);
	}

}
