package io.rpcnet.internal.observability;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import reactor.test.scheduler.VirtualTimeScheduler;

import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.NodeMonitor;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link MeteredNodes}.
 */
class MeteredNodesTests {

	private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

	private final VirtualTimeScheduler scheduler = VirtualTimeScheduler.create();

	private final MeteredNodes nodes = new MeteredNodes(new CompositeMeterRegistry().add(this.registry),
			this.scheduler);

	@Test
	void metersAreThereBeforeTheFirstCall() {
		this.nodes.monitor("worker-1");
		assertThat(this.registry.get("rpc.node.latency").tag("node", "worker-1").timer().count()).isZero();
		assertThat(failures("worker-1")).isZero();
	}

	@Test
	void whenNodeIsGoneForTenMinutesThenItsMetersAre() {
		this.nodes.monitor("worker-1").gone();
		this.nodes.monitor("worker-2");
		this.scheduler.advanceTimeBy(Duration.ofMinutes(10).minusMillis(1));
		assertThat(labels()).containsExactlyInAnyOrder("worker-1", "worker-2");
		this.scheduler.advanceTimeBy(Duration.ofMillis(1));
		assertThat(labels()).containsExactly("worker-2");
	}

	@Test
	void whenNodeComesBackThenItsMetersGoOn() {
		NodeMonitor before = this.nodes.monitor("worker-1");
		before.failed(RpcStatus.UNAVAILABLE);
		before.gone();
		this.scheduler.advanceTimeBy(Duration.ofMinutes(9));
		this.nodes.monitor("worker-1").failed(RpcStatus.UNAVAILABLE);
		this.scheduler.advanceTimeBy(Duration.ofHours(1));
		assertThat(failures("worker-1")).isEqualTo(2);
	}

	@Test
	void whenOneOfTwoNodesWithTheSameLabelIsGoneThenItsMetersStay() {
		this.nodes.monitor("worker").gone();
		this.nodes.monitor("worker");
		this.nodes.monitor("worker").gone();
		this.scheduler.advanceTimeBy(Duration.ofHours(1));
		assertThat(labels()).containsExactly("worker");
	}

	@Test
	void whenManyNodesComeAndGoThenThoseLongestGoneMakeRoom() {
		this.nodes.monitor("stays");
		IntStream.range(0, 3 * MeteredNodes.MAX_NODES).forEach((i) -> this.nodes.monitor("pod-" + i).gone());
		assertThat(labels()).hasSize(MeteredNodes.MAX_NODES).contains("stays", "pod-2999").doesNotContain("pod-0");
		this.scheduler.advanceTimeBy(Duration.ofMinutes(10));
		assertThat(labels()).containsExactly("stays");
	}

	@Test
	void whenThereAreTooManyNodesThenTheRestShareMeters() {
		IntStream.range(0, MeteredNodes.MAX_NODES).forEach((i) -> this.nodes.monitor("pod-" + i));
		this.nodes.monitor("one").failed(RpcStatus.INTERNAL);
		this.nodes.monitor("two").failed(RpcStatus.INTERNAL);
		assertThat(labels()).hasSize(MeteredNodes.MAX_NODES + 1);
		assertThat(failures(MeteredNodes.OTHERS)).isEqualTo(2);
	}

	@Test
	void whenLabelIsLongThenItIsCutBetweenCharacters() {
		this.nodes.monitor("\uD83D\uDE80".repeat(1000));
		assertThat(labels()).containsExactly("\uD83D\uDE80".repeat(MeteredNodes.MAX_LABEL));
	}

	@Test
	void whatCallersDoWrongIsNoFailureOfTheNodeAndRejectedOnesAreCounted() {
		NodeMonitor node = this.nodes.monitor("worker-1");
		List.of(RpcStatus.values()).forEach(node::failed);
		// Deadline, limit, lost before or while answering, unforeseen, unknown method
		assertThat(failures("worker-1")).isEqualTo(6);
		assertThat(this.registry.get("rpc.node.refusals").counter().count()).isEqualTo(2);
	}

	@Test
	void whenApplicationEndsThenNothingWaitsForTheTimeToPass() {
		this.nodes.monitor("worker-1").gone();
		NodeMonitor late = this.nodes.monitor("worker-2");
		this.nodes.close();
		late.gone();
		this.scheduler.advanceTimeBy(Duration.ofHours(1));
		assertThat(labels()).containsExactlyInAnyOrder("worker-1", "worker-2");
	}

	private List<String> labels() {
		return this.registry.find("rpc.node.latency")
			.timers()
			.stream()
			.map((timer) -> timer.getId().getTag("node"))
			.toList();
	}

	private double failures(String node) {
		return this.registry.get("rpc.node.failures").tag("node", node).counter().count();
	}

}
