package io.rpcnet.internal.readiness;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.rpcnet.TestProperties;
import io.rpcnet.cluster.ClusterProperties;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.cluster.PartitionBegan;
import io.rpcnet.cluster.PartitionEnded;
import io.rpcnet.cluster.TestNodes;
import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.cluster.ViewMembership;
import io.rpcnet.internal.cluster.metadata.Census;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Majority}.
 */
@ExtendWith(OutputCaptureExtension.class)
class MajorityTests {

	private static final Duration GRACE_PERIOD = Duration.ofSeconds(5);

	private final AtomicLong clock = new AtomicLong();

	private final List<Object> published = new CopyOnWriteArrayList<>();

	private final ViewMembership membership = new ViewMembership(NodeRole.DIRECTOR, NodeState.UP);

	private final Majority majority = watch(3);

	@Test
	void whenHalfAreLostForFiveSecondsThenThisNodeIsInTheMinority(CapturedOutput output) {
		join("b", "c");
		fail("b", "c");
		assertThat(this.majority.minority()).isNull();
		pass(GRACE_PERIOD);
		assertThat(this.majority.minority()).satisfies((now) -> {
			assertThat(now.seen()).isOne();
			assertThat(now.expected()).isEqualTo(3);
		});
		assertThat(this.published).singleElement()
			.isInstanceOfSatisfying(PartitionBegan.class,
					(event) -> assertThat(event.missing()).extracting(Node::label).containsExactly("b", "c"));
		assertThat(output).contains("sees only 1 of 3 directors", "b since ", "c since ");
	}

	@Test
	void whenOneOfThreeIsLostThenNothingHappens() {
		join("b", "c");
		fail("b");
		pass(GRACE_PERIOD);
		assertThat(this.majority.minority()).isNull();
		assertThat(this.published).isEmpty();
	}

	@Test
	void whenTheyReturnThenThePartitionEnds() {
		join("b", "c");
		fail("b", "c");
		pass(GRACE_PERIOD);
		pass(Duration.ofSeconds(10));
		join("c");
		assertThat(this.majority.minority()).isNull();
		assertThat(this.published).last().isEqualTo(new PartitionEnded(Duration.ofSeconds(15)));
	}

	@Test
	void whenTheyReturnInTimeThenNothingIsReported() {
		join("b", "c");
		fail("b", "c");
		pass(GRACE_PERIOD.minusMillis(1));
		join("b");
		pass(GRACE_PERIOD);
		assertThat(this.published).isEmpty();
	}

	@Test
	void clusterThatStartsIsNotCut() {
		pass(GRACE_PERIOD);
		pass(GRACE_PERIOD);
		assertThat(this.majority.minority()).isNull();
	}

	@Test
	void nodesThatLeftAreNotExpectedUntilTheyReturn() {
		join("b", "c");
		this.membership.leave("b");
		this.membership.leave("c");
		pass(GRACE_PERIOD);
		assertThat(this.majority.minority()).isNull();
		join("b", "c");
		fail("b", "c");
		pass(GRACE_PERIOD);
		assertThat(this.majority.minority()).isNotNull();
	}

	@Test
	void nodesThatWereReplacedBeforeTheyLeftAreExpected() {
		join("b", "c", "d", "e");
		this.membership.leave("b");
		this.membership.leave("c");
		fail("d", "e");
		pass(GRACE_PERIOD);
		assertThat(this.majority.minority()).isNotNull();
	}

	@Test
	void whenAllHaveLeftThenNoneIsMissing() {
		ViewMembership worker = new ViewMembership(NodeRole.WORKER, NodeState.UP);
		Majority.of(settings(3), worker, this.published::add, this.clock::get);
		List.of("a", "b", "c").forEach((label) -> worker.join(label, director(label)));
		List.of("a", "b", "c").forEach(worker::leave);
		this.clock.addAndGet(GRACE_PERIOD.toNanos());
		worker.join("other", worker("other"));
		assertThat(this.published).isEmpty();
	}

	@Test
	void nodesThatWereReplacedAreNotMissing() {
		join("b");
		for (String label : List.of("old-1", "old-2", "old-3")) {
			join(label);
			fail(label);
		}
		join("c");
		fail("b", "c");
		pass(GRACE_PERIOD);
		assertThat(missing()).containsExactly("b", "c");
	}

	@Test
	void nodeThatRestartsAtItsAddressDoesNotReplaceOneThatLeft() {
		join("b", "c");
		this.membership.leave("c");
		this.membership.join("new", director("new").toBuilder().gossipAddress("b:7946").build());
		assertThat(this.membership.offered()).isEqualTo(census(2, false));
	}

	@Test
	void censusIsOfferedOnceTheClusterHasFormed() {
		pass(GRACE_PERIOD);
		assertThat(this.membership.offered()).isNull();
		join("b", "c");
		this.membership.leave("b");
		fail("c");
		pass(GRACE_PERIOD);
		assertThat(this.membership.offered()).isEqualTo(census(2, true, "c"));
	}

	@ParameterizedTest(name = "the member expects {0}")
	@ValueSource(ints = { 1, 2 })
	void nodeThatJoinsLearnsHowManyHaveLeftWhetherOrNotItWasCountedYet(int expected) {
		this.membership.join("b", director("b"), census(expected, false));
		assertThat(this.membership.offered()).isEqualTo(census(2, false));
		this.membership.leave("b");
		pass(GRACE_PERIOD);
		assertThat(this.majority.minority()).isNull();
	}

	@Test
	void nodeThatJoinsAMinorityIsInItAtOnce(CapturedOutput output) {
		this.membership.join("worker", worker("worker"), census(2, true, "b", "c"));
		assertThat(missing()).containsExactly("b", "c");
		assertThat(output).contains("sees only 1 of 3 directors", "b since before this node joined");
	}

	@Test
	void nodeThatJoinsDoesNotMissItsPredecessor() {
		this.membership.join("b", director("b"), census(2, true, "self"));
		assertThat(this.membership.offered()).isEqualTo(census(2, false));
		assertThat(this.published).isEmpty();
	}

	@Test
	void nodeThatJoinsAFormedClusterWaitsUntilItHasMetAllMembers() {
		for (String label : List.of("worker-1", "worker-2", "worker-3")) {
			this.membership.join(label, worker(label), census(3, false));
			pass(GRACE_PERIOD.minusMillis(1));
		}
		assertThat(this.published).isEmpty();
		pass(Duration.ofMillis(1));
		assertThat(this.majority.minority()).isNotNull();
	}

	@Test
	void nodeThatHasJoinedEarlyLearnsAsWell() {
		this.membership.join("worker", worker("worker"), census(3, true));
		assertThat(watch(3).minority()).isNotNull();
	}

	@Test
	void censusDoesNotOverrideLossesThatThisNodeHasSeen() {
		join("b", "c");
		fail("b", "c");
		this.membership.join("worker", worker("worker"), census(1, false, "other"));
		pass(GRACE_PERIOD);
		assertThat(missing()).containsExactly("b", "c");
	}

	@Test
	void censusOfOtherSettingsIsIgnored() {
		this.membership.join("a", worker("a"), new Census(NodeRole.DIRECTOR, 5, 5, List.of(), true));
		this.membership.join("b", worker("b"), new Census(NodeRole.WORKER, 3, 3, List.of(), true));
		pass(GRACE_PERIOD);
		assertThat(this.published).isEmpty();
	}

	@Test
	void otherRolesDoNotCount() {
		join("b", "c");
		this.membership.join("worker", TestNodes.node("worker", NodeRole.WORKER, NodeState.UP));
		fail("b", "c");
		pass(GRACE_PERIOD);
		assertThat(this.majority.minority()).isNotNull();
	}

	@Test
	@Tag("slow")
	void whenNothingElseHappensThenThePartitionIsStillFound() {
		Majority real = Majority.of(settings(3), this.membership, this.published::add, System::nanoTime);
		join("b", "c");
		fail("b", "c");
		Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> real.minority() != null);
	}

	@Test
	void withoutAnExpectedSizeNothingIsWatched() {
		Majority off = watch(0);
		join("b", "c");
		fail("b", "c");
		pass(GRACE_PERIOD);
		assertThat(off.minority()).isNull();
	}

	@Test
	void workerThatIsAttachedToThisNodeAloneIsNotExpected() {
		Majority workers = Majority.of(settings(3, NodeRole.WORKER), this.membership, this.published::add,
				this.clock::get);
		for (String id : List.of("attached/a", "attached/b")) {
			this.membership.join(id, Node.builder(id, id).role(NodeRole.WORKER).state(NodeState.UP).build());
		}
		this.membership.fail("attached/a");
		this.membership.fail("attached/b");
		pass(GRACE_PERIOD);
		assertThat(workers.minority()).isNull();
	}

	@Test
	void minorityIsUnreadyWithoutFurtherDelayIfThatIsRequired() {
		ClusterReadiness readiness = ClusterReadiness.of(this.membership, new Reachability(), settings(3),
				TestProperties.bind(NodeProperties.class), this.clock::get);
		readiness.watch(this.majority, true);
		join("b", "c");
		fail("b", "c");
		assertThat(readiness.judge().ready()).isTrue();
		pass(GRACE_PERIOD);
		assertThat(readiness.judge().ready()).isFalse();
		assertThat(readiness.judge().lacking()).first().asString().contains("1 of 3 directors");
		join("b");
		assertThat(readiness.judge().ready()).isTrue();
	}

	private Majority watch(int size) {
		return Majority.of(settings(size), this.membership, this.published::add, this.clock::get);
	}

	private static ClusterProperties settings(int size) {
		return settings(size, NodeRole.DIRECTOR);
	}

	private static ClusterProperties settings(int size, NodeRole role) {
		return TestProperties.bind(ClusterProperties.class, "rpcnet.cluster.readiness.damping=0s",
				"rpcnet.cluster.expected-size=" + size, "rpcnet.cluster.expected-role=" + role);
	}

	private void join(String... labels) {
		Stream.of(labels).forEach((label) -> this.membership.join(label, director(label)));
	}

	private void fail(String... labels) {
		Stream.of(labels).forEach(this.membership::fail);
	}

	// The time is noticed at the next change
	private void pass(Duration time) {
		this.clock.addAndGet(time.toNanos());
		this.membership.join("client", TestNodes.node("client", NodeRole.CLIENT, NodeState.UP));
		this.membership.leave("client");
	}

	private List<String> missing() {
		return ((PartitionBegan) this.published.get(0)).missing().stream().map(Node::label).toList();
	}

	private static Census census(int expected, boolean minority, String... lost) {
		return new Census(NodeRole.DIRECTOR, 3, expected, Stream.of(lost).map(MajorityTests::director).toList(),
				minority);
	}

	private static Node worker(String label) {
		return TestNodes.node(label, NodeRole.WORKER, NodeState.UP);
	}

	private static Node director(String label) {
		return TestNodes.node(label, NodeRole.DIRECTOR, NodeState.UP);
	}

}
