package io.rpcnet.internal.cluster;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.netty.util.NetUtil;
import io.scalecube.cluster.Member;
import io.scalecube.cluster.membership.MemberStatus;
import io.scalecube.cluster.membership.MembershipProtocol;
import io.scalecube.cluster.transport.api.Message;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.test.util.ReflectionTestUtils;
import reactor.core.scheduler.Scheduler;

import io.rpcnet.TestCertificates;
import io.rpcnet.cluster.ClusterProperties;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeFailed;
import io.rpcnet.cluster.NodeJoined;
import io.rpcnet.cluster.NodeLeft;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.cluster.ReservedPorts;
import io.rpcnet.internal.cluster.metadata.Census;
import io.rpcnet.internal.gossip.GossipFrames;
import io.rpcnet.internal.gossip.GossipTransport;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ScaleCubeMembership} with real members on loopback.
 */
@ExtendWith(OutputCaptureExtension.class)
class ScaleCubeMembershipTests {

	private static final TestCertificates authority = new TestCertificates();

	// Changes must spread promptly, not with a later periodic sync
	private static final Duration PROPAGATION_TIMEOUT = Duration.ofSeconds(5);

	private static final Duration STRANGER_TRIES = Duration.ofSeconds(1);

	private final List<TestMember> members = new ArrayList<>();

	@AfterEach
	void closeMembers() {
		Collections.reverse(this.members);
		this.members.forEach(TestMember::kill);
	}

	@Test
	void membersFindEachOtherThroughOneSeed(CapturedOutput output) {
		TestMember a = start("a");
		TestMember b = start("b", a.address());
		TestMember c = start("c", a.address());
		a.awaitLabels("a", "b", "c");
		b.awaitLabels("a", "b", "c");
		c.awaitLabels("a", "b", "c");
		assertThat(output).contains(a.address());
	}

	@Test
	void nodeArrivesAsItDescribesItself() {
		TestMember a = start("a");
		TestMember b = start("b", a.address());
		Node seen = a.await(NodeJoined.class, "b", PROPAGATION_TIMEOUT).node();
		assertThat(seen).isEqualTo(b.membership().self());
		assertThat(seen.state()).isEqualTo(NodeState.UP);
		assertThat(seen.rpcAddress()).isEqualTo("127.0.0.1:7945");
		assertThat(a.membership().workers().select("text.WordCount", Map.of("gpu", "true"))).contains(seen);
	}

	@Test
	void whenSeedStartsLaterThenItIsJoined() {
		int port = ReservedPorts.reserve();
		TestMember early = start("early", "localhost:" + port);
		assertThat(early.labels()).containsExactly("early");
		TestMember seed = TestMember.start("seed", port, authority.bundle("seed"));
		this.members.add(seed);
		early.await(NodeJoined.class, "seed", PROPAGATION_TIMEOUT);
		seed.await(NodeJoined.class, "early", PROPAGATION_TIMEOUT);
	}

	@Test
	void whenNodeIsItsOwnSeedThenItStaysAlone() {
		int port = ReservedPorts.reserve();
		TestMember a = TestMember.start("a", port, authority.bundle("a"), "localhost:" + port, "127.0.0.1:" + port);
		this.members.add(a);
		TestMember b = start("b", a.address());
		b.awaitLabels("a", "b");
		a.awaitLabels("a", "b");
	}

	@Test
	@Tag("slow")
	void whenClustersGrewApartThenASharedSeedMergesThem() {
		int port = ReservedPorts.reserve();
		TestMember a = start("a");
		TestMember b = start("b", a.address(), "127.0.0.1:" + port);
		a.awaitLabels("a", "b");
		TestMember c = TestMember.start("c", port, authority.bundle("c"));
		this.members.add(c);
		a.awaitLabels("a", "b", "c");
		b.awaitLabels("a", "b", "c");
		c.await(NodeJoined.class, "b", PROPAGATION_TIMEOUT);
	}

	@Test
	void whenNodeStopsThenOthersHearThatItLeft() {
		TestMember a = start("a");
		TestMember b = start("b", a.address());
		a.awaitLabels("a", "b");
		b.membership().stop(() -> {
		});
		a.await(NodeLeft.class, "b", Duration.ofSeconds(2));
		assertThat(a.labels()).containsExactly("a");
		assertThat(b.membership().self().state()).isEqualTo(NodeState.DRAINING);
	}

	@Test
	void whenNodeDiesThenOthersSeeItFailed() {
		TestMember a = start("a");
		TestMember b = start("b", a.address());
		a.awaitLabels("a", "b");
		b.kill();
		a.await(NodeFailed.class, "b", Duration.ofSeconds(15));
		assertThat(a.labels()).containsExactly("a");
	}

	@Test
	void whenTheEngineGivesUpAMemberThatRespondsThenNobodyIsLost() {
		TestMember a = start("a");
		TestMember b = start("b", a.address());
		a.awaitLabels("a", "b");
		b.awaitLabels("a", "b");
		MembershipProtocol engine = engine(a);
		Member other = engine.otherMembers().iterator().next();
		giveUp(a, other);
		Awaitility.await().atMost(PROPAGATION_TIMEOUT).until(() -> engine.otherMembers().equals(List.of(other)));
		assertThat(a.events()).singleElement().isInstanceOf(NodeJoined.class);
		assertThat(a.labels()).containsExactly("a", "b");
	}

	// What the engine does when a suspicion expires before the refutation is read
	private static void giveUp(TestMember member, Member other) {
		Scheduler scheduler = (Scheduler) ReflectionTestUtils.getField(protocol(member), "engine");
		CompletableFuture
			.runAsync(() -> ReflectionTestUtils.invokeMethod(engine(member), "onSuspicionTimeout", other.id()),
					scheduler::schedule)
			.join();
	}

	private static MembershipProtocol engine(TestMember member) {
		return (MembershipProtocol) ReflectionTestUtils.getField(protocol(member), "membership");
	}

	private static Object protocol(TestMember member) {
		Object engine = ReflectionTestUtils.getField(member.membership(), "engine");
		return ReflectionTestUtils.getField(engine, "protocol");
	}

	@Test
	@Tag("slow")
	void whenALostMemberReturnsThenItIsFoundWithoutSeeds(CapturedOutput output) {
		TestMember a = start("a");
		TestMember b = start("b", a.address());
		a.awaitLabels("a", "b");
		b.kill();
		a.await(NodeFailed.class, "b", Duration.ofSeconds(15));
		TestMember back = TestMember.start("back", b.port(), authority.bundle("back"));
		this.members.add(back);
		back.awaitLabels("a", "back");
		a.awaitLabels("a", "back");
		a.await(NodeJoined.class, "back", PROPAGATION_TIMEOUT);
		assertThat(output).contains(b.address() + " of a former member now leads only to unknown members");
	}

	@Test
	void whenANodeChangesThenOthersSeeItSoon() {
		TestMember a = start("a");
		TestMember b = start("b", a.address());
		a.awaitLabels("a", "b");
		b.membership().changeWeight(7);
		b.membership().changeState(NodeState.DRAINING);
		Awaitility.await()
			.atMost(PROPAGATION_TIMEOUT)
			.until(() -> a.membership().nodes().all().contains(b.membership().self()));
		assertThat(a.events()).extracting((event) -> event.node().id()).containsOnly(b.membership().self().id());
	}

	@Test
	void nodeThatJoinsGetsTheCensusOfAMember() {
		Census census = new Census(NodeRole.DIRECTOR, 3, 2, List.of(), false);
		TestMember a = start("a");
		a.membership().offer(census);
		TestMember b = start("b", a.address());
		Node seen = b.await(NodeJoined.class, "a", PROPAGATION_TIMEOUT).node();
		assertThat(b.membership().censusOf(seen)).isEqualTo(census);
		assertThat(seen).isEqualTo(a.membership().self());
	}

	@Test
	void leavingMemberKeepsItsIncarnationWhenReportedTwice() throws Exception {
		TestMember a = TestMember.start("a", null);
		TestMember b = TestMember.start("b", null, a.address());
		this.members.addAll(List.of(a, b));
		a.awaitLabels("a", "b");
		Object left = GossipFrames.record(engine(b).member(), MemberStatus.LEAVING, 3);
		GossipTransport other = new GossipTransport(null, null);
		other.advertise("127.0.0.1:" + other.bind(new InetSocketAddress("127.0.0.1", 0)).getPort());
		Message said = Message.withData(GossipFrames.make("membership.SyncData", List.of(left, left)))
			.qualifier("sc/membership/sync")
			.correlationId("c-1")
			.sender(other.address())
			.build();
		Message answer = other.requestResponse(a.address(), said).doFinally((signal) -> other.close()).block(SOON);
		assertThat(answer.data().toString()).contains("LEAVING, inc: 3");
	}

	@Test
	void whenProcessIsRestartedOnItsAddressThenItReplacesTheOldOne() {
		TestMember a = start("a");
		TestMember old = start("old", a.address());
		a.awaitLabels("a", "old");
		old.kill();
		TestMember fresh = TestMember.start("fresh", old.port(), authority.bundle("fresh"), a.address());
		this.members.add(fresh);
		a.await(NodeJoined.class, "fresh", PROPAGATION_TIMEOUT);
		assertThat(a.labels()).containsExactly("a", "fresh");
		assertThat(a.events()).extracting((event) -> event.getClass().getSimpleName() + " " + event.node().label())
			.containsExactly("NodeJoined old", "NodeFailed old", "NodeJoined fresh");
	}

	@Test
	@Tag("slow")
	void whenStoppedThenItCanStartAgain() {
		TestMember a = start("a");
		TestMember b = start("b", a.address());
		a.awaitLabels("a", "b");
		b.membership().stop();
		a.await(NodeLeft.class, "b", PROPAGATION_TIMEOUT);
		b.membership().start();
		a.awaitLabels("a", "b");
		b.awaitLabels("a", "b");
	}

	@Test
	void listenersHearBeforeTheContextAndNoneStopsAnother() {
		TestMember a = start("a");
		a.membership().addListener((event) -> {
			throw new IllegalStateException("a listener that fails");
		});
		start("b", a.address());
		Awaitility.await().atMost(PROPAGATION_TIMEOUT).until(() -> a.order().equals(List.of("listener", "context")));
	}

	@Test
	void whenAloneThenStopsAtOnce() {
		TestMember a = start("a");
		CompletableFuture<Thread> stopped = new CompletableFuture<>();
		a.membership().stop(() -> stopped.complete(Thread.currentThread()));
		// A node that announces its departure finishes later, on another thread
		assertThat(stopped).isCompletedWithValue(Thread.currentThread());
		assertThat(a.membership().isRunning()).isFalse();
	}

	@Test
	void whenAuthorityIsForeignThenDoesNotJoin() {
		assertStranger(new TestCertificates().bundle("stranger"));
	}

	@Test
	@Tag("slow")
	void whenCertificateIsMissingThenDoesNotJoin() {
		assertStranger(authority.bundleWithoutCertificate());
	}

	@Test
	@Tag("slow")
	void whenPlainTextThenDoesNotJoin() {
		assertStranger(null);
	}

	@Test
	@Tag("slow")
	void whenPlainTextThenWarnsAtEachStart(CapturedOutput output) {
		TestMember a = TestMember.start("a", null);
		this.members.add(a);
		TestMember b = TestMember.start("b", null, a.address());
		this.members.add(b);
		a.awaitLabels("a", "b");
		assertThat(output.getOut().split("rpcnet.cluster.ssl.enabled", -1)).hasSize(3);
	}

	@Test
	void whenNodeSaysTooMuchThenStartFails() {
		TestMember a = TestMember.create("a", (metadata) -> {
			metadata.rpcAddress("127.0.0.1:7945").contract("text.WordCount", 1);
			metadata.entry("big", "x".repeat(17_000));
		});
		assertThatExceptionOfType(FailureAnalyzedException.class).isThrownBy(() -> a.membership().start())
			.satisfies((ex) -> assertThat(ex.analysis().getDescription()).contains("17200", "16384", "1 tags take 16",
					"everything else takes 17142"))
			.satisfies((ex) -> assertThat(ex.analysis().getAction()).contains("Export fewer contracts",
					"rpcnet.node.tags"));
	}

	@Test
	void whenPortIsTakenThenStartFails() {
		TestMember a = start("a");
		assertThatExceptionOfType(FailureAnalyzedException.class)
			.isThrownBy(() -> TestMember.start("b", a.port(), authority.bundle("b")))
			.satisfies((ex) -> assertThat(ex.analysis().getDescription()).contains("127.0.0.1:%d".formatted(a.port())))
			.satisfies((ex) -> assertThat(ex.analysis().getAction()).contains("rpcnet.cluster.port"));
	}

	@Test
	void whenPortIsTakenAndAnyWillDoThenTakesAFreeOne() {
		TestMember a = start("a");
		InetSocketAddress taken = new InetSocketAddress("127.0.0.1", a.port());
		GossipListener listener = GossipListener.bind(
				new MembershipSettings(taken, true, null, null, List.of(), List::of, null,
						ClusterProperties.Startup.LAZY, Duration.ofSeconds(30), "rpcnet", null),
				(known) -> new GossipTransport(null, known));
		assertThat(listener.bound().getPort()).isPositive().isNotEqualTo(a.port());
		listener.transport().close();
	}

	@Test
	void threadsAreDaemons() {
		Set<Thread> before = Thread.getAllStackTraces().keySet();
		TestMember a = start("a");
		TestMember b = start("b", a.address());
		b.awaitLabels("a", "b");
		assertThat(Thread.getAllStackTraces().keySet())
			.filteredOn((thread) -> thread.getName().startsWith("rpcnet-") && !before.contains(thread))
			.isNotEmpty()
			.allMatch(Thread::isDaemon);
	}

	private TestMember start(String label, String... seeds) {
		TestMember member = TestMember.start(label, authority.bundle(label), seeds);
		this.members.add(member);
		return member;
	}

	// Each has the other as a seed, so that both directions are tried repeatedly
	private void assertStranger(SslBundle bundle) {
		int port = ReservedPorts.reserve();
		TestMember a = start("a", NetUtil.LOCALHOST4.getHostAddress() + ":" + port);
		TestMember stranger = TestMember.start("stranger", port, bundle, a.address());
		this.members.add(stranger);
		TestMember b = start("b", a.address());
		a.awaitLabels("a", "b");
		Awaitility.await()
			.during(STRANGER_TRIES)
			.atMost(SOON)
			.until(() -> stranger.labels().equals(List.of("stranger")) && a.labels().equals(List.of("a", "b"))
					&& b.labels().equals(List.of("a", "b")));
		assertThat(stranger.events()).isEmpty();
		assertThat(List.of(a, b)).flatMap(TestMember::events)
			.noneMatch((event) -> event.node().label().equals("stranger"));
	}

}
