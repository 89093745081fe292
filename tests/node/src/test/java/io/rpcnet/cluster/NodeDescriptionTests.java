package io.rpcnet.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;

import io.rpcnet.internal.cluster.TestMember;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link NodeDescription}.
 */
class NodeDescriptionTests {

	private TestMember node;

	private TestMember other;

	@BeforeEach
	void start() {
		this.node = TestMember.start("node", null);
		this.other = TestMember.start("other", null, this.node.address());
		this.other.awaitLabels("node", "other");
		this.node.awaitLabels("node", "other");
	}

	@AfterEach
	void stop() {
		this.other.close();
		this.node.close();
	}

	private Node seen() {
		return this.other.membership().nodes().all().get(0);
	}

	@Test
	void changesReachOthersAndSubscribers() {
		// Listeners hear of a change after the view shows it
		Awaitility.await()
			.atMost(SOON)
			.until(() -> this.other.events().stream().anyMatch(NodeJoined.class::isInstance));
		List<ClusterEvent> events = new CopyOnWriteArrayList<>();
		Disposable subscription = this.other.membership().events().subscribe(events::add);
		Map<String, String> tags = new HashMap<>(Map.of("canary", "yes"));
		tags.put("gpu", null);
		this.node.membership().changeTags(tags);
		this.node.membership().changeEntries(Map.of("shop.shelf", "any text, with = and \u00e4"));
		Node changed = this.node.membership().changeWeight(10);
		Awaitility.await()
			.atMost(SOON)
			.until(() -> seen().equals(changed) && events.stream().map(ClusterEvent::node).anyMatch(changed::equals));
		assertThat(seen().weight()).isEqualTo(10);
		assertThat(seen().tags()).containsExactly(Map.entry("canary", "yes"));
		assertThat(seen().entries()).containsExactly(Map.entry("shop.shelf", "any text, with = and \u00e4"));
		assertThat(events).isNotEmpty().allMatch(NodeUpdated.class::isInstance);
		subscription.dispose();
		int before = events.size();
		this.node.membership().changeWeight(20);
		Awaitility.await().atMost(SOON).until(() -> seen().weight() == 20);
		assertThat(events).hasSize(before);
	}

	@Test
	void whatIsTooLongOrImpossibleChangesNothing() {
		Node before = this.node.membership().self();
		assertThatIllegalArgumentException()
			.isThrownBy(() -> this.node.membership().changeEntries(Map.of("long", "x".repeat(16 * 1024))))
			.withMessageContaining("16384");
		assertThatIllegalArgumentException().isThrownBy(() -> this.node.membership().changeWeight(0))
			.withMessageContaining("weight");
		assertThatIllegalArgumentException().isThrownBy(() -> this.node.membership().changeTags(Map.of("a", "b c")));
		assertThat(this.node.membership().self()).isEqualTo(before);
	}

	@Test
	@Tag("slow")
	void threeHundredContractsAreTold() {
		try (TestMember large = TestMember.create("large", (metadata) -> {
			for (int i = 0; i < 300; i++) {
				metadata.contract("shop.orders.Contract" + i, 1);
			}
		}, this.node.address())) {
			large.membership().start();
			Awaitility.await()
				.atMost(SOON)
				.until(() -> this.other.membership()
					.nodes()
					.all()
					.stream()
					.anyMatch((member) -> member.contracts().size() == 300));
		}
	}

}
