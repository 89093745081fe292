package io.rpcnet.internal.readiness;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.rpcnet.TestProperties;
import io.rpcnet.cluster.ClusterProperties;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.cluster.NodeUpdated;
import io.rpcnet.cluster.TestNodes;
import io.rpcnet.internal.cluster.OtherRegions;
import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.cluster.ViewMembership;
import io.rpcnet.internal.readiness.ClusterReadiness.Judgement;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClusterReadiness}.
 */
@ExtendWith(OutputCaptureExtension.class)
class ClusterReadinessTests {

	private final AtomicLong clock = new AtomicLong();

	private final Reachability reachability = new Reachability();

	@ParameterizedTest
	@CsvSource({ "DIRECTOR, 1", "WORKER, 0", "PEER, 0", "CLIENT, 0" })
	void directorsNeedAWorkerByDefault(NodeRole role, int minWorkers) {
		Judgement now = ClusterReadiness.alone(List.of(), cluster(null), node(role)).judge();
		assertThat(now.minWorkers()).isEqualTo(minWorkers);
		assertThat(now.ready()).isEqualTo(minWorkers == 0);
		assertThat(now.clusterSize()).isOne();
	}

	@ParameterizedTest
	@CsvSource({ "WORKER, true, 1", "PEER, true, 1", "PEER, false, 0", "DIRECTOR, true, 0" })
	void nodeAloneIsAWorkerByItsRoleAndContracts(NodeRole role, boolean hosts, int workers) {
		List<String> contracts = hosts ? List.of("orders") : List.of();
		Judgement now = ClusterReadiness.alone(contracts, cluster(1), node(role)).judge();
		assertThat(now.workersAvailable()).isEqualTo(workers);
		assertThat(now.ready()).isEqualTo(workers == 1);
	}

	@Test
	void memberCountsTheWorkersThatItSees() {
		ViewMembership membership = new ViewMembership(NodeRole.DIRECTOR, NodeState.UP);
		ClusterReadiness readiness = readiness(membership, cluster(2));
		membership.join("1", member("a", NodeRole.WORKER, NodeState.UP));
		List<String> lacking = readiness.judge().lacking();
		assertThat(lacking).singleElement().asString().contains("rpcnet.cluster.readiness.min-workers");
		assertThat(readiness.judge())
			.isEqualTo(new Judgement(false, NodeState.UP, 1, 2, 2, Map.of(), lacking, List.of(), 0));
		membership.join("2", member("b", NodeRole.WORKER, NodeState.UP));
		membership.join("3", member("c", NodeRole.WORKER, NodeState.STARTING));
		assertThat(readiness.judge())
			.isEqualTo(new Judgement(true, NodeState.UP, 2, 2, 4, Map.of(), List.of(), List.of(), 0));
	}

	@ParameterizedTest
	@CsvSource({ "STARTING, false", "UP, true", "DRAINING, false" })
	void nodeThatIsNotUpIsNotReady(NodeState state, boolean ready) {
		Judgement now = readiness(new ViewMembership(NodeRole.PEER, state), cluster(null)).judge();
		assertThat(now.ready()).isEqualTo(ready);
		assertThat(now.state()).isEqualTo(state);
	}

	@ParameterizedTest
	@ValueSource(strings = { "text.WordCount", "TEXT_WORDCOUNT", "text-word-count" })
	void requiredContractIsNamedRoughly(String name) {
		ViewMembership membership = new ViewMembership(NodeRole.CLIENT, NodeState.UP);
		ClusterReadiness readiness = readiness(membership, requiring(name));
		assertThat(readiness.judge().lacking()).singleElement()
			.asString()
			.contains("'" + name + "'", "rpcnet.cluster.readiness.required-contracts");
		membership.join("1", member("a", NodeRole.WORKER, NodeState.UP, "text.WordCount"));
		assertThat(readiness.judge().requiredContracts()).containsExactly(Map.entry(name, 1));
		assertThat(readiness.judge().ready()).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "WORKER, UP, true", "DIRECTOR, UP, true", "CLIENT, UP, false", "WORKER, DRAINING, false" })
	void onlyNodesThatMayBeCalledCountForARequiredContract(NodeRole role, NodeState state, boolean ready) {
		ViewMembership membership = new ViewMembership(NodeRole.CLIENT, NodeState.UP);
		membership.join("1", member("a", role, state, "orders"));
		assertThat(readiness(membership, requiring("orders")).judge().ready()).isEqualTo(ready);
	}

	@Test
	void nodeAloneCountsForARequiredContractThatItExports() {
		assertThat(ClusterReadiness.alone(List.of("orders"), requiring("Orders"), node(NodeRole.PEER)).judge().ready())
			.isTrue();
		assertThat(ClusterReadiness.alone(List.of("other"), requiring("Orders"), node(NodeRole.PEER)).judge().ready())
			.isFalse();
	}

	@ParameterizedTest
	@CsvSource({ "true, shipping, true", "false, shipping, false", "true, payments, false" })
	void otherRegionStandsInForWorkersIfItMayTakeTheCalls(boolean connected, String mayLeave, boolean ready) {
		this.reachability.overflowTo(new OtherRegions() {

			@Override
			public List<Region> all() {
				return List.of(new Region("west", connected, 0, null));
			}

			@Override
			public boolean mayTake(String contract) {
				return contract.equals(mayLeave);
			}

			@Override
			public int displaced() {
				return 0;
			}

		});
		ClusterProperties settings = cluster(1, List.of("shipping"), Duration.ZERO);
		Judgement now = readiness(new ViewMembership(NodeRole.DIRECTOR, NodeState.UP), settings).judge();
		assertThat(now.ready()).isEqualTo(ready);
		assertThat(now.otherRegions()).isEqualTo(connected ? 1 : 0);
	}

	@Test
	void whenAWorkerIsLostForAMomentThenStaysReady() {
		ViewMembership membership = withWorker();
		ClusterReadiness readiness = readiness(membership, cluster(1));
		assertThat(readiness.judge().ready()).isTrue();
		membership.fail("1");
		advance(Duration.ofMillis(2999));
		assertThat(readiness.judge().ready()).isTrue();
		assertThat(readiness.judge().lacking()).isNotEmpty();
		membership.join("1", member("a", NodeRole.WORKER, NodeState.UP));
		advance(Duration.ofSeconds(9));
		membership.fail("1");
		assertThat(readiness.judge().ready()).isTrue();
	}

	@Test
	void whenWorkersStayAwayThenIsUnreadyEvenWithoutAnEarlierCheck() {
		ViewMembership membership = withWorker();
		ClusterReadiness readiness = readiness(membership, cluster(1));
		assertThat(readiness.judge().ready()).isTrue();
		membership.fail("1");
		advance(Duration.ofSeconds(3));
		assertThat(readiness.judge().ready()).isFalse();
	}

	@Test
	void whenAWorkerComesThenIsReadyAtOnce() {
		ViewMembership membership = new ViewMembership(NodeRole.DIRECTOR, NodeState.UP);
		ClusterReadiness readiness = readiness(membership, cluster(1));
		assertThat(readiness.judge().ready()).isFalse();
		membership.join("1", member("a", NodeRole.WORKER, NodeState.UP));
		assertThat(readiness.judge().ready()).isTrue();
	}

	@Test
	void whenTheConnectionIsLostThenTheDipBeginsWithThat() {
		ClusterReadiness readiness = readiness(withWorker(), cluster(1));
		assertThat(readiness.judge().ready()).isTrue();
		this.reachability.decideBy((member) -> member.label().equals("a") ? "a:7945 does not answer." : null);
		this.reachability.changed();
		advance(Duration.ofMillis(2999));
		assertThat(readiness.judge().ready()).isTrue();
		advance(Duration.ofMillis(1));
		assertThat(readiness.judge().ready()).isFalse();
		assertThat(readiness.judge().unreachable()).containsExactly("a at a:7945 does not answer.");
		this.reachability.decideBy((member) -> null);
		assertThat(readiness.judge().ready()).isTrue();
	}

	@Test
	void whenANodeIsNotConnectedThenItsContractsAreNotThere() {
		ClusterReadiness readiness = readiness(withWorker(), requiring("orders"));
		this.reachability.decideBy((member) -> member.label() + " does not answer.");
		assertThat(readiness.judge().requiredContracts()).containsExactly(Map.entry("orders", 0));
	}

	@Test
	void whenANodeStartsBeforeItsWorkersThenWarnsAfterTenSeconds(CapturedOutput output) {
		ClusterReadiness readiness = readiness(new ViewMembership(NodeRole.DIRECTOR, NodeState.UP), cluster(1));
		readiness.judge();
		advance(Duration.ofMillis(9999));
		readiness.judge();
		assertThat(output).doesNotContain("rpcnet.cluster.readiness.min-workers");
		advance(Duration.ofMillis(1));
		readiness.judge();
		readiness.judge();
		assertThat(output).containsOnlyOnce("rpcnet.cluster.readiness.min-workers");
	}

	@Test
	void whenANodeDrainsThenNothingIsWarnedOf(CapturedOutput output) {
		ClusterReadiness readiness = readiness(withWorker(), cluster(1));
		readiness.judge();
		readiness.setAccepting(false);
		assertThat(readiness.judge().ready()).isFalse();
		assertThat(output).doesNotContain("rpcnet.cluster.readiness.min-workers");
	}

	@Test
	@Tag("slow")
	void whenNoHealthCheckRunsThenItIsStillLogged(CapturedOutput output) {
		ViewMembership membership = withWorker();
		ClusterReadiness readiness = ClusterReadiness.of(membership, this.reachability,
				cluster(1, List.of(), Duration.ofMillis(1)), node(NodeRole.DIRECTOR), System::nanoTime);
		readiness.start();
		membership.fail("1");
		Awaitility.await().untilAsserted(() -> assertThat(output).contains("rpcnet.cluster.readiness.min-workers"));
		readiness.stop();
	}

	@Test
	void whenDampingIsZeroThenIsUnreadyAtOnce() {
		ViewMembership membership = withWorker();
		ClusterReadiness readiness = readiness(membership, cluster(1, List.of(), Duration.ZERO));
		assertThat(readiness.judge().ready()).isTrue();
		membership.fail("1");
		assertThat(readiness.judge().ready()).isFalse();
	}

	@Test
	void drainIsNeverDampedAndWhatIsSeenAfterwardsCountsAtOnce() {
		ViewMembership membership = withWorker();
		ClusterReadiness readiness = readiness(membership, cluster(1));
		assertThat(readiness.judge().ready()).isTrue();
		membership.state(NodeState.DRAINING);
		assertThat(readiness.judge().ready()).isFalse();
		membership.fail("1");
		membership.state(NodeState.UP);
		assertThat(readiness.judge().ready()).isFalse();
	}

	@Test
	void whenTheNodeDrainsAndResumesBetweenTwoQuestionsThenItIsJudgedAnew() {
		ViewMembership membership = withWorker();
		ClusterReadiness readiness = readiness(membership, cluster(1));
		assertThat(readiness.judge().ready()).isTrue();
		Node before = membership.self();
		membership.state(NodeState.DRAINING);
		membership.fail("1");
		membership.state(NodeState.UP);
		membership.tell(List.of(new NodeUpdated(membership.self(), before)));
		assertThat(readiness.judge().ready()).isFalse();
	}

	@Test
	void rejectedNodeIsUnreadyAtOnceAndJudgedAnewWhenItAccepts() {
		ViewMembership membership = withWorker();
		ClusterReadiness readiness = readiness(membership, cluster(1));
		assertThat(readiness.judge().ready()).isTrue();
		readiness.setAccepting(false);
		assertThat(readiness.judge().state()).isEqualTo(NodeState.DRAINING);
		readiness.setAccepting(true);
		assertThat(readiness.judge().ready()).isTrue();
		readiness.setAccepting(false);
		membership.fail("1");
		readiness.setAccepting(true);
		assertThat(readiness.judge().ready()).isFalse();
	}

	@Test
	void nodeAloneCanReject() {
		ClusterReadiness readiness = ClusterReadiness.alone(List.of(), cluster(null), node(NodeRole.PEER));
		readiness.setAccepting(false);
		assertThat(readiness.judge().ready()).isFalse();
	}

	private ClusterReadiness readiness(ViewMembership membership, ClusterProperties cluster) {
		return ClusterReadiness.of(membership, this.reachability, cluster, node(membership.self().role()),
				this.clock::get);
	}

	private void advance(Duration time) {
		this.clock.addAndGet(time.toNanos());
	}

	private static ViewMembership withWorker() {
		ViewMembership membership = new ViewMembership(NodeRole.DIRECTOR, NodeState.UP);
		membership.join("1", member("a", NodeRole.WORKER, NodeState.UP));
		return membership;
	}

	private static ClusterProperties requiring(String contract) {
		return cluster(0, List.of(contract), Duration.ofSeconds(3));
	}

	private static ClusterProperties cluster(Integer minWorkers) {
		return cluster(minWorkers, List.of(), Duration.ofSeconds(3));
	}

	private static ClusterProperties cluster(Integer minWorkers, List<String> required, Duration damping) {
		return TestProperties.bind(ClusterProperties.class,
				"rpcnet.cluster.readiness.min-workers=" + Objects.toString(minWorkers, ""),
				"rpcnet.cluster.readiness.required-contracts=" + String.join(",", required),
				"rpcnet.cluster.readiness.damping=" + damping);
	}

	private static NodeProperties node(NodeRole role) {
		return TestProperties.bind(NodeProperties.class, "rpcnet.node.role=" + role);
	}

	private static Node member(String label, NodeRole role, NodeState state) {
		return member(label, role, state, "orders");
	}

	private static Node member(String label, NodeRole role, NodeState state, String contract) {
		return TestNodes.node(label, role, state, contract);
	}

}
