package io.rpcnet.internal.cluster;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.scalecube.cluster.membership.MemberStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.cluster.SimulatedCluster.Direction;
import io.rpcnet.internal.net.HostAndPort;
import io.rpcnet.internal.simulation.SimulationExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the real protocol, codec and partition logic on a simulated network. All times are
 * virtual, and a seed determines the whole run.
 * <p>
 * The system properties {@code simulation.members}, {@code simulation.seeds} (separated
 * by commas) and {@code simulation.minutes} (of message loss and pauses) set the scale.
 */
@ExtendWith(SimulationExtension.class)
class MembershipSimulationTests {

	// Not through getLogger(Class), which the simulation replaces
	private static final Logger results = LoggerFactory.getILoggerFactory().getLogger("results");

	private static final int MEMBERS = Integer.getInteger("simulation.members", 30);

	private static final int MINUTES = Integer.getInteger("simulation.minutes", 1);

	private static final int MAX_MESSAGES_PER_MEMBER = 15;

	/** Longer than a departed member stays in the member lists. */
	private static final Duration AFTERMATH = Duration.ofSeconds(25);

	private static final Duration PAUSE = Duration.ofSeconds(5);

	/** The time in which a change reaches all members. */
	private static final Duration PROMPTLY = Duration.ofMillis(1500);

	static LongStream seeds() {
		return Arrays.stream(System.getProperty("simulation.seeds", "1,2").split(",")).mapToLong(Long::parseLong);
	}

	@Simulation
	void sameSeedRepeatsTheRun(long seed) {
		assertThat(fingerprint(seed)).isEqualTo(fingerprint(seed)).isNotEqualTo(fingerprint(seed + 1));
	}

	private static long fingerprint(long seed) {
		SimulatedCluster cluster = new SimulatedCluster(seed, 10, SimulatedCluster.ALL_SEEDS);
		cluster.network().lose(10);
		cluster.kill(cluster.randomMembers(1).get(0));
		cluster.pass(AFTERMATH);
		return cluster.network().fingerprint();
	}

	@Simulation
	void gossipOfAChangeIsLinear(long seed) {
		assertLinearGossip(seed, SimulatedCluster.TWO_SEEDS, "two seeds");
	}

	@Simulation
	@Tag("slow")
	void whenAllMembersAreSeedsThenGossipOfAChangeIsLinear(long seed) {
		assertLinearGossip(seed, SimulatedCluster.ALL_SEEDS, "all members as seeds");
	}

	private static void assertLinearGossip(long seed, List<HostAndPort> seeds, String name) {
		SimulatedCluster cluster = new SimulatedCluster(seed, MEMBERS, seeds);
		SimulatedMember member = cluster.members().get(MEMBERS / 2);
		assertThat(List.of(gossipPerMember(cluster, "a join, " + name, cluster::join),
				gossipPerMember(cluster, "an update, " + name, () -> member.changeWeight(5)),
				gossipPerMember(cluster, "a leave, " + name, () -> cluster.leave(member))))
			.allSatisfy((messages) -> assertThat(messages).isLessThanOrEqualTo(MAX_MESSAGES_PER_MEMBER));
	}

	private static double gossipPerMember(SimulatedCluster cluster, String name, Runnable change) {
		long before = cluster.network().gossipMessages();
		change.run();
		report("Equal views after " + name, cluster.awaitEqualViews());
		cluster.pass(AFTERMATH);
		double messages = (cluster.network().gossipMessages() - before) / (MEMBERS + 1.0);
		report("Gossip messages per member for " + name, "%.1f".formatted(messages));
		return messages;
	}

	@Simulation
	void newMemberKnowsAllOthersBeforeItsCallsStopWaiting(long seed) {
		SimulatedCluster cluster = new SimulatedCluster(seed, MEMBERS, SimulatedCluster.TWO_SEEDS);
		SimulatedMember member = cluster.join();
		assertThat(report("A new member knows all others", cluster.await("the join", member::hasJoined)))
			.isLessThanOrEqualTo(Duration.ofSeconds(2));
		assertThat(member.view()).hasSize(MEMBERS + 1);
	}

	@Simulation
	void floodOfReportRequestsIsThrottledAndCausesNoSuspicion(long seed) {
		SimulatedCluster cluster = new SimulatedCluster(seed, 3, SimulatedCluster.TWO_SEEDS);
		List<SimulatedMember> members = cluster.members();
		AtomicInteger reports = new AtomicInteger();
		for (int i = 0; i < 500; i++) {
			members.subList(1, 3).forEach((other) -> members.get(0).requestReport(other, reports::incrementAndGet));
			cluster.pass(Duration.ofMillis(20));
		}
		assertThat(reports).hasValueBetween(100, 140);
		assertThat(members).allMatch((member) -> member.suspicions() == 0);
	}

	@Simulation
	void callsWaitForASlowLookupOfTheSeeds(long seed) {
		SimulatedCluster cluster = new SimulatedCluster(seed, 3, SimulatedCluster.ALL_SEEDS);
		cluster.network().delayLookups(Duration.ofSeconds(15));
		SimulatedMember member = cluster.join();
		cluster.await("the join", member::hasJoined);
		assertThat(member.view()).hasSize(4);
	}

	@Simulation
	@Tag("slow")
	void changeRightAfterJoiningReachesAllMembers(long seed) {
		SimulatedCluster cluster = new SimulatedCluster(seed, MEMBERS, SimulatedCluster.ALL_SEEDS);
		for (int millis : new int[] { 0, 10, 50, 100, 200, 400 }) {
			SimulatedMember member = cluster.join();
			cluster.pass(Duration.ofMillis(millis));
			member.changeWeight(5);
			cluster.pass(Duration.ofSeconds(3));
			assertThat(cluster.members().subList(0, MEMBERS))
				.filteredOn((other) -> !other.view().contains(member.self()))
				.as("members without the change after %d ms", millis)
				.isEmpty();
		}
	}

	@Simulation
	void quickChangesAreMerged(long seed) {
		SimulatedCluster cluster = new SimulatedCluster(seed, MEMBERS, SimulatedCluster.TWO_SEEDS);
		long before = cluster.network().gossipMessages();
		changeOften(cluster, cluster.randomMembers(1).get(0), 1000, Duration.ofMillis(1));
		assertThat(report("Equal views after 1,000 changes in a second", cluster.awaitEqualViews()))
			.isLessThanOrEqualTo(PROMPTLY);
		assertThat((cluster.network().gossipMessages() - before) / MEMBERS).isLessThan(5 * MAX_MESSAGES_PER_MEMBER);
	}

	@Simulation
	void drainAndLeaveAfterQuickChangesArriveInTime(long seed) {
		SimulatedCluster cluster = new SimulatedCluster(seed, 2, SimulatedCluster.TWO_SEEDS);
		SimulatedMember member = cluster.members().get(1);
		changeOften(cluster, member, 3010, Duration.ofMillis(1));
		Duration allowed = member.drain();
		assertThat(cluster.awaitEqualViews()).isLessThan(allowed);
		changeOften(cluster, member, 3010, Duration.ofMillis(1));
		cluster.leave(member);
		assertThat(cluster.awaitEqualViews()).isLessThan(allowed);
	}

	@Simulation
	void pendingChangeDoesNotRevokeALeave(long seed) {
		SimulatedCluster cluster = new SimulatedCluster(seed, MEMBERS, SimulatedCluster.TWO_SEEDS);
		for (SimulatedMember member : cluster.randomMembers(3)) {
			changeOften(cluster, member, 240, Duration.ofMillis(1));
			cluster.leave(member);
			assertThat(cluster.awaitEqualViews()).isLessThanOrEqualTo(PROMPTLY);
		}
	}

	@Simulation
	void changeArrivesAfterAGapInIncarnations(long seed) {
		SimulatedCluster cluster = pairWithAGap(seed);
		cluster.members().get(0).changeWeight(1);
		assertThat(cluster.awaitEqualViews()).isLessThanOrEqualTo(PROMPTLY);
	}

	@Simulation
	void leaveArrivesAfterAGapInIncarnations(long seed) {
		SimulatedCluster cluster = pairWithAGap(seed);
		cluster.leave(cluster.members().get(0));
		assertThat(cluster.awaitEqualViews()).isLessThanOrEqualTo(PROMPTLY);
	}

	// The second member starts with an outdated record of the first
	private static SimulatedCluster pairWithAGap(long seed) {
		SimulatedCluster cluster = oneOftenChangedMember(seed, List.of());
		String first = cluster.members().get(0).address();
		String second = cluster.join().address();
		cluster.network().forge(first, second, MemberStatus.ALIVE, 0);
		cluster.network().forge(second, first, MemberStatus.ALIVE, 0);
		cluster.awaitEqualViews();
		return cluster;
	}

	@Simulation
	void syncOfAnOftenChangedMemberCausesNoGap(long seed) {
		SimulatedCluster cluster = oneOftenChangedMember(seed, SimulatedCluster.TWO_SEEDS.subList(1, 2));
		cluster.join();
		cluster.pass(AFTERMATH);
		assertThat(cluster.awaitEqualViews()).isZero();
		assertThat(cluster.network().confirmations()).isZero();
	}

	private static SimulatedCluster oneOftenChangedMember(long seed, List<HostAndPort> seeds) {
		SimulatedCluster cluster = new SimulatedCluster(seed, 1, seeds);
		changeOften(cluster, cluster.members().get(0), 2500, Duration.ofMillis(300));
		return cluster;
	}

	@Simulation
	void forgedIncarnationsCauseOneRequestPerSecondAndNoRemoval(long seed) {
		SimulatedCluster cluster = new SimulatedCluster(seed, 10, SimulatedCluster.TWO_SEEDS);
		String receiver = cluster.members().get(0).address();
		for (int tenth = 0; tenth < 100; tenth++) {
			cluster.members()
				.forEach(
						(member) -> cluster.network().forge(member.address(), receiver, MemberStatus.LEAVING, 1 << 30));
			cluster.pass(Duration.ofMillis(100));
		}
		assertThat(cluster.network().confirmations()).isEqualTo(10);
		assertThat(cluster.awaitEqualViews()).isZero();
		cluster.pass(AFTERMATH);
		// Each of the other members was still waiting for its turn
		assertThat(cluster.network().confirmations()).isEqualTo(10 + 9);
	}

	private static void changeOften(SimulatedCluster cluster, SimulatedMember member, int times, Duration interval) {
		for (int weight = 1; weight <= times; weight++) {
			member.changeWeight(weight);
			cluster.pass(interval);
		}
	}

	@Simulation
	@Tag("slow")
	void memberThatLeavesRightAfterJoiningHasNotFailed(long seed) {
		SimulatedCluster cluster = new SimulatedCluster(seed, MEMBERS, SimulatedCluster.TWO_SEEDS);
		for (int millis = 0; millis < 1200; millis += 100) {
			SimulatedMember member = cluster.join();
			cluster.pass(Duration.ofMillis(millis));
			cluster.leave(member);
			cluster.pass(Duration.ofSeconds(1));
		}
		cluster.pass(AFTERMATH);
		assertThat(cluster.awaitEqualViews()).isZero();
	}

	@Simulation
	@Tag("slow")
	void rollingUpdateRemovesNoLiveMember(long seed) {
		SimulatedCluster cluster = new SimulatedCluster(seed, MEMBERS, SimulatedCluster.ALL_SEEDS);
		for (SimulatedMember member : cluster.members().subList(0, Math.min(MEMBERS, 60))) {
			cluster.join(member.self().role());
			cluster.leave(member);
			cluster.pass(Duration.ofSeconds(1));
		}
		cluster.awaitEqualViews();
		cluster.pass(AFTERMATH);
		assertThat(cluster.unready()).isEmpty();
	}

	@Simulation
	@Tag("slow")
	void membersRestartAtTheirAddresses(long seed) {
		SimulatedCluster cluster = new SimulatedCluster(seed, MEMBERS, SimulatedCluster.TWO_SEEDS);
		for (SimulatedMember member : cluster.members().subList(0, 10)) {
			cluster.leave(member);
			cluster.pass(Duration.ofMillis(3100));
			cluster.restart(member);
			cluster.awaitEqualViews();
		}
		cluster.pass(AFTERMATH);
		assertThat(cluster.unready()).isEmpty();
	}

	@Simulation
	void killedMemberIsRemovedEverywhere(long seed) {
		SimulatedCluster cluster = new SimulatedCluster(seed, MEMBERS, SimulatedCluster.TWO_SEEDS);
		assertKillsAreDetected(cluster, cluster.randomMembers(3));
	}

	private static void assertKillsAreDetected(SimulatedCluster cluster, List<SimulatedMember> members) {
		for (SimulatedMember member : members) {
			cluster.kill(member);
			assertThat(report("A killed member is removed from all views", cluster.awaitEqualViews()))
				.isLessThanOrEqualTo(Duration.ofSeconds(20));
		}
	}

	@Simulation
	@Tag("slow")
	void slowMemberDoesNotDelayTheRemovalOfAKilledOne(long seed) {
		// The smaller the cluster, the more probes go to the slow member
		for (int size : new int[] { 3, 5, 10 }) {
			Duration usual = timeToRemoveBeside(seed, size, Duration.ZERO);
			Duration time = timeToRemoveBeside(seed, size, Duration.ofSeconds(2));
			results.info("{} members. Removal beside a slow member: {}, usually {}", size, time, usual);
			assertThat(time).isLessThanOrEqualTo(usual.multipliedBy(2));
		}
	}

	private static Duration timeToRemoveBeside(long seed, int size, Duration lag) {
		SimulatedCluster cluster = new SimulatedCluster(seed, size, SimulatedCluster.TWO_SEEDS);
		List<SimulatedMember> members = cluster.members();
		cluster.network().delay(members.get(1).address(), lag);
		cluster.pass(AFTERMATH);
		cluster.kill(members.get(0));
		return cluster.await("the removal on the healthy members",
				() -> members.stream().skip(2).allMatch((member) -> member.view().size() < size));
	}

	@Simulation
	@Tag("slow")
	void messageLossAndPausesRemoveNoMember(long seed) {
		SimulatedCluster cluster = new SimulatedCluster(seed, MEMBERS, SimulatedCluster.TWO_SEEDS);
		long before = cluster.network().messages();
		cluster.network().lose(10);
		List<SimulatedMember> paused = List.of();
		for (int i = 0; i < Duration.ofMinutes(MINUTES).dividedBy(PAUSE); i++) {
			List<SimulatedMember> previous = paused;
			paused = cluster.randomMembers(MEMBERS)
				.stream()
				.filter((member) -> !previous.contains(member))
				.limit(MEMBERS / 10)
				.toList();
			paused.forEach((member) -> member.pause(PAUSE));
			cluster.pass(PAUSE);
		}
		report("Messages per member and second in %d minutes of loss and pauses, without a false removal"
			.formatted(MINUTES), (cluster.network().messages() - before) / MEMBERS / (60L * MINUTES));
		cluster.pass(AFTERMATH);
		assertThat(cluster.awaitEqualViews()).isZero();
	}

	@Simulation
	@Tag("slow")
	void overloadedClusterRemovesNoMemberAndRecovers(long seed) {
		SimulatedCluster cluster = new SimulatedCluster(seed, MEMBERS, SimulatedCluster.TWO_SEEDS);
		// The joiner needs over two seconds for the messages that it
		// gets from all members
		cluster.network().charge(Duration.ofMillis(1200 / MEMBERS));
		cluster.join();
		cluster.pass(Duration.ofMinutes(2));
		long before = cluster.members().stream().mapToLong(SimulatedMember::suspicions).sum();
		cluster.pass(Duration.ofMinutes(1));
		assertThat(cluster.members().stream().mapToLong(SimulatedMember::suspicions).sum()).isEqualTo(before);
		cluster.network().charge(Duration.ZERO);
		cluster.pass(AFTERMATH);
		cluster.kill(cluster.randomMembers(1).get(0));
		assertThat(cluster.awaitEqualViews()).isLessThanOrEqualTo(Duration.ofSeconds(20));
	}

	@Simulation
	void localHealthReducesTheTrafficOfSlowMembers(long seed) {
		SimulatedCluster cluster = new SimulatedCluster(seed, 10, SimulatedCluster.TWO_SEEDS);
		cluster.members().forEach((member) -> cluster.network().delay(member.address(), Duration.ofSeconds(1)));
		cluster.pass(AFTERMATH);
		long before = cluster.network().messages();
		cluster.pass(Duration.ofSeconds(60));
		// At the usual rate, the failing probes would cause 28
		assertThat((cluster.network().messages() - before) / 10 / 60).as("messages per member and second")
			.isLessThan(10);
	}

	@Simulation
	void floodOnOneConnectionRemovesNoMember(long seed) {
		SimulatedCluster cluster = new SimulatedCluster(seed, MEMBERS, SimulatedCluster.TWO_SEEDS);
		List<SimulatedMember> pair = cluster.randomMembers(2);
		// Without the rate limit, the receiver would do nothing else for 30 seconds
		cluster.network().charge(Duration.ofMillis(2));
		cluster.network().flood(pair.get(0).address(), pair.get(1).address(), 15_000);
		cluster.pass(AFTERMATH);
		assertThat(cluster.awaitEqualViews()).isZero();
	}

	@Simulation
	@Tag("slow")
	void shortOutageRemovesNoMember(long seed) {
		SimulatedCluster cluster = new SimulatedCluster(seed, MEMBERS, SimulatedCluster.TWO_SEEDS);
		List<String> some = minority(cluster).stream().map(SimulatedMember::address).toList();
		cluster.network().cut((from, to) -> some.contains(from) != some.contains(to));
		cluster.pass(Duration.ofSeconds(3));
		cluster.heal();
		cluster.pass(AFTERMATH);
		assertThat(cluster.awaitEqualViews()).isZero();
	}

	@Simulation
	@Tag("slow")
	void oneBrokenLinkRemovesNoMember(long seed) {
		SimulatedCluster cluster = new SimulatedCluster(seed, MEMBERS, SimulatedCluster.TWO_SEEDS);
		List<SimulatedMember> pair = cluster.randomMembers(2);
		cluster.network().cut((from, to) -> from.equals(pair.get(0).address()) && to.equals(pair.get(1).address()));
		// Each member probes each other member twice in this time
		cluster.pass(Duration.ofSeconds(MEMBERS).plus(AFTERMATH));
		assertThat(cluster.awaitEqualViews()).isZero();
	}

	@Simulation
	@Tag("slow")
	void isolatedMemberRemovesAllOthersAtOnce(long seed) {
		SimulatedCluster cluster = new SimulatedCluster(seed, MEMBERS, SimulatedCluster.TWO_SEEDS);
		SimulatedMember member = cluster.randomMembers(1).get(0);
		cluster.separate(List.of(member), Direction.BOTH);
		// Without PartitionCheck, it would need half a second for each member
		assertThat(
				report("An isolated member is alone", cluster.await("the removals", () -> member.view().size() == 1)))
			.isLessThanOrEqualTo(Duration.ofSeconds(12));
		assertThat(cluster.network().subscribers(member.address())).as("pending requests").isLessThan(20);
	}

	@Simulation
	void partitionIsDetectedAndHeals(long seed) {
		assertPartitionHeals(seed, Direction.BOTH);
	}

	@Simulation
	@Tag("slow")
	void minorityThatCannotSendIsDetectedAndHeals(long seed) {
		assertPartitionHeals(seed, Direction.OUTBOUND);
	}

	@Simulation
	@Tag("slow")
	void minorityThatCannotReceiveIsDetectedAndHeals(long seed) {
		assertPartitionHeals(seed, Direction.INBOUND);
	}

	private static void assertPartitionHeals(long seed, Direction dropped) {
		assertPartitionHeals(new SimulatedCluster(seed, MEMBERS, SimulatedCluster.TWO_SEEDS), dropped);
	}

	private static void assertPartitionHeals(SimulatedCluster cluster, Direction dropped) {
		List<SimulatedMember> minority = minority(cluster);
		cluster.separate(minority, dropped);
		assertThat(report("Equal views on each side of a cut, " + dropped, cluster.awaitEqualViews()))
			.isLessThan(Duration.ofMinutes(1));
		cluster.pass(Duration.ofSeconds(10));
		assertThat(cluster.unready()).isEqualTo(minority);
		cluster.heal();
		assertThat(report("One view after healing, " + dropped, cluster.awaitEqualViews()))
			.isLessThanOrEqualTo(Duration.ofSeconds(15));
		cluster.pass(AFTERMATH);
		assertThat(cluster.unready()).isEmpty();
	}

	@Tag("slow")
	@Simulation
	void oneClusterSurvivesKillsAndAPartition(long seed) {
		SimulatedCluster cluster = new SimulatedCluster(seed, MEMBERS, SimulatedCluster.TWO_SEEDS);
		// Workers of the majority, so that the number of directors stays the same
		assertKillsAreDetected(cluster, cluster.members().subList(MEMBERS / 2, MEMBERS / 2 + 3));
		assertPartitionHeals(cluster, Direction.BOTH);
	}

	// A third of the members, with one of the seeds and two of the five directors
	private static List<SimulatedMember> minority(SimulatedCluster cluster) {
		List<SimulatedMember> all = cluster.members();
		return Stream.concat(all.subList(1, 3).stream(), all.subList(all.size() - MEMBERS / 3 + 2, all.size()).stream())
			.toList();
	}

	private static <T> T report(String name, T result) {
		results.info("{} members. {}: {}", MEMBERS, name, result);
		return result;
	}

	@Retention(RetentionPolicy.RUNTIME)
	@ParameterizedTest(name = "seed {0}")
	@MethodSource("seeds")
	@interface Simulation {

	}

}
