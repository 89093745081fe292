package io.rpcnet.internal.cluster;

import java.util.Map;

import org.junit.jupiter.api.Test;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeFailed;
import io.rpcnet.cluster.NodeJoined;
import io.rpcnet.cluster.NodeLeft;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.cluster.NodeUpdated;
import io.rpcnet.cluster.TestNodes;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClusterView}.
 */
class ClusterViewTests {

	private final Node self = TestNodes.node("self", NodeRole.DIRECTOR, NodeState.UP);

	private final ClusterView view = new ClusterView(this.self);

	@Test
	void nodesAreSortedByLabelAndIncludeThisOne() {
		this.view.update("2", TestNodes.node("z", NodeRole.WORKER, NodeState.UP));
		this.view.update("1", TestNodes.node("a", NodeRole.WORKER, NodeState.UP));
		assertThat(this.view.all()).extracting(Node::label).containsExactly("a", "self", "z");
	}

	@Test
	void workersAreThoseThatMayBeCalledAndExportSomethingOfAnApplication() {
		this.view.update("1", TestNodes.node("worker", NodeRole.WORKER, NodeState.UP, "orders"));
		this.view.update("2", TestNodes.node("peer", NodeRole.PEER, NodeState.UP, "orders", "rpcnet.Health"));
		this.view.update("3", TestNodes.node("director", NodeRole.DIRECTOR, NodeState.UP, "orders"));
		this.view.update("4", TestNodes.node("client", NodeRole.CLIENT, NodeState.UP, "orders"));
		this.view.update("5", TestNodes.node("draining", NodeRole.WORKER, NodeState.DRAINING, "orders"));
		this.view.update("6", TestNodes.node("idle", NodeRole.WORKER, NodeState.UP, "rpcnet.Health"));
		assertThat(this.view.workers().all()).extracting(Node::label).containsExactly("peer", "worker");
		assertThat(this.view.workers().select("rpcnet.Health", Map.of())).extracting(Node::label)
			.containsExactly("peer");
		assertThat(this.view.workers().select("orders", Map.of("name", "worker"))).hasSize(1);
	}

	@Test
	void thisNodeCountsItselfAsWorker() {
		this.view.self(TestNodes.node("self", NodeRole.PEER, NodeState.UP, "orders"));
		assertThat(this.view.workers().select("orders", Map.of())).hasSize(1);
	}

	@Test
	void attachedWorkerIsListedButIsNoMemberAndOutlastsTheStartOfGossip() {
		Node shop = TestNodes.node("shop", NodeRole.WORKER, NodeState.UP, "orders");
		assertThat(this.view.attach(shop)).containsExactly(new NodeJoined(shop));
		this.view.clear(this.self);
		assertThat(this.view.all()).containsExactly(this.self, shop);
		assertThat(this.view.workers().all()).containsExactly(shop);
		assertThat(this.view.isAlone()).isTrue();
		assertThat(this.view.firstOther()).isNotDone();
		assertThat(this.view.detach(shop.id(), false)).containsExactly(new NodeFailed(shop));
		assertThat(this.view.all()).containsExactly(this.self);
	}

	@Test
	void nodesAreFilteredByTags() {
		assertThat(this.view.withTags(Map.of("name", "self"))).containsExactly(this.self);
		assertThat(this.view.withTags(Map.of("name", "other"))).isEmpty();
	}

	@Test
	void whenNodeSaysTheSameThenNothingHappens() {
		Node node = TestNodes.node("a", NodeRole.WORKER, NodeState.UP);
		assertThat(this.view.update("1", node)).containsExactly(new NodeJoined(node));
		assertThat(this.view.update("1", node)).isEmpty();
	}

	@Test
	void whenNodeSaysSomethingElseThenItIsUpdated() {
		Node before = TestNodes.node("a", NodeRole.WORKER, NodeState.UP);
		Node after = TestNodes.node("a", NodeRole.WORKER, NodeState.DRAINING);
		this.view.update("1", before);
		assertThat(this.view.update("1", after)).containsExactly(new NodeUpdated(after, before));
	}

	@Test
	void whenNodeLeftThenWhatItSaidBeforeDoesNotBringItBack() {
		this.view.update("1", TestNodes.node("a", NodeRole.CLIENT, NodeState.UP));
		this.view.left("1");
		assertThat(this.view.update("1", TestNodes.node("a", NodeRole.CLIENT, NodeState.DRAINING))).isEmpty();
		assertThat(this.view.isAlone()).isTrue();
		this.view.failed("1");
		assertThat(this.view.update("1", TestNodes.node("a", NodeRole.CLIENT, NodeState.UP))).hasSize(1);
	}

	@Test
	void whenNodeLeftThenItsRemovalIsNoNews() {
		Node node = TestNodes.node("a", NodeRole.WORKER, NodeState.UP);
		this.view.update("1", node);
		assertThat(this.view.left("1")).containsExactly(new NodeLeft(node));
		assertThat(this.view.failed("1")).isEmpty();
		assertThat(this.view.isAlone()).isTrue();
	}

	@Test
	void whenNodeIsRemovedWithoutLeavingThenItFailed() {
		Node node = TestNodes.node("a", NodeRole.WORKER, NodeState.UP);
		this.view.update("1", node);
		assertThat(this.view.failed("1")).containsExactly(new NodeFailed(node));
	}

	@Test
	void whenAnotherProcessTakesTheAddressThenTheOldOneFailed() {
		Node old = TestNodes.node("a", NodeRole.WORKER, NodeState.UP);
		this.view.update("1", old);
		Node fresh = Node.builder("id-fresh", "fresh").gossipAddress(old.gossipAddress()).build();
		assertThat(this.view.update("2", fresh)).containsExactly(new NodeFailed(old), new NodeJoined(fresh));
		assertThat(this.view.failed("1")).isEmpty();
	}

}
