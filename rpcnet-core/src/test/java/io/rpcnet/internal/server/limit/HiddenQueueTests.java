package io.rpcnet.internal.server.limit;

import java.util.Iterator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import io.rpcnet.internal.server.limit.Replay.Style;
import io.rpcnet.internal.server.limit.Replay.Work;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link HiddenQueue}. Each scenario is a {@link Replay} with five seeds for
 * each {@link Style}.
 */
class HiddenQueueTests {

	/** The pool serves 1,600 of these calls per second. */
	private static final Work FAST = Work.about(0.005);

	/** The pool serves 160 of these calls per second. */
	private static final Work SLOW = Work.about(0.05);

	/** Two connections serve 13 of these calls per second. */
	private static final Work RARE = Work.about(0.155, 0.05);

	private static final double[] TRIPLE = { 1, 400, 5, 4800, 6, 800 };

	private static final double[] HALF_OF_TRIPLE = { 1, 400, 9, 2400 };

	private static final double[] SLOW_TRIPLE = { 20, 40, 100, 480, 130, 80 };

	static Stream<Arguments> overloads() {
		return Stream.of(overload("timeout of 100 ms", 0.95, 1, 5, (node) -> node.pooled(0.1, FAST, TRIPLE)),
				overload("timeout of 10 s", 0.95, 20, 100, (node) -> node.pooled(10, SLOW, SLOW_TRIPLE)),
				overload("timeout of 10 s, small pool", 0.95, 8, 68,
						(node) -> node.connections(2).pooled(10, Work.about(0.1), 8, 5, 68, 60)),
				overload("slight overload", 0.9, 1, 5, (node) -> node.pooled(0.1, FAST, 1, 400, 5, 1920)),
				overload("tenfold load", 0.7, 1, 3, (node) -> node.pooled(0.1, FAST, 1, 400, 3, 16000)),
				overload("varying work", 0.9, 1, 5, (node) -> node.pooled(0.1, Work.about(0.005, 1), TRIPLE)),
				overload("from the start", 0.95, 0, 4, (node) -> node.pooled(0.1, FAST, 4, 4800)),
				overload("GC pause", 0.9, 1, 5, (node) -> node.pooled(0.1, FAST, TRIPLE).pause(2, 2.05)),
				overload("long GC pause", 0.8, 1, 5, (node) -> node.pooled(0.1, FAST, TRIPLE).pause(2, 2.3)),
				overload("GC pause at the onset", 0.85, 1, 5,
						(node) -> node.pooled(0.1, FAST, TRIPLE).pause(1.03, 1.1)),
				overload("after a long stall", 0.9, 3.5, 5, (node) -> node.pooled(0.1, FAST, TRIPLE).stall(2, 3)),
				overload("short stall", 0.8, 1, 5,
						(node) -> node.pooled(0.1, FAST.between(2, 2.3, Work.about(0.05)), TRIPLE)),
				overload("unfair pool", 0.85, 1, 5, (node) -> node.pooled(0.1, FAST, TRIPLE).unfair(0.3)),
				overload("small unfair pool", 0.9, 1, 7,
						(node) -> node.connections(2).pooled(0.1, Work.about(0.008), 1, 60, 7, 750).unfair(0.1)),
				overload("pool gets slower", 0.9, 1, 9,
						(node) -> node.pooled(0.1, FAST.between(1, 9, Work.about(0.02)), 9, 1200)),
				overload("two methods", 0.9, 1, 9,
						(node) -> node.pooled(0.1, FAST, HALF_OF_TRIPLE)
							.pooled("find", 0.1, Work.about(0.01), 1, 200, 9, 1200)),
				overload("two timeouts", 0.9, 1, 9,
						(node) -> node.pooled(0.1, FAST, HALF_OF_TRIPLE).pooled(1, FAST, HALF_OF_TRIPLE)),
				overload("two methods and timeouts", 0.75, 1, 9,
						(node) -> node.pooled(0.1, FAST, HALF_OF_TRIPLE).pooled("find", 1, FAST, HALF_OF_TRIPLE)),
				overload("small pool", 0.8, 10, 70, (node) -> node.connections(2).pooled(2, RARE, 10, 5, 70, 39)),
				overload("small pool, tenfold load", 0.9, 60, 90,
						(node) -> node.connections(2).pooled(2, RARE, 10, 5, 90, 130)),
				overload("short delay of the first calls", 0.9, 20, 40,
						(node) -> node.connections(1).pooled(2, SLOW, 40, 60).delay(0, 1.5)),
				overload("slow first call", 0.9, 20, 40,
						(node) -> node.connections(1).pooled(2, SLOW.between(0, 1e-9, Work.about(1.5, 0)), 40, 60)),
				overload("long delay of the first calls", 0.9, 20, 40,
						(node) -> node.connections(1).pooled(2, SLOW, 40, 60).delay(0, 3)),
				overload("very slow first call", 0.9, 20, 40,
						(node) -> node.connections(1).pooled(2, SLOW.between(0, 1e-9, Work.about(3, 0)), 40, 60)),
				overload("earlier handlers never end", 0.95, 1, 5,
						(node) -> node.pooled(0.1, FAST, TRIPLE).parallel(0.1, Work.about(1000), 0.5, 400)));
	}

	/**
	 * The scenarios of {@code benchmarks/overload --styles}. Retries raise a node's load.
	 */
	static Stream<Arguments> benchmark() {
		Work slow = Work.about(0.1);
		return Stream.of(
				overload("triple-100ms", 0.9, 1, 7, (node) -> node.connections(4).pooled(0.1, FAST, 1, 200, 7, 2400)),
				overload("triple-100ms, HikariCP", 0.9, 1, 7,
						(node) -> node.connections(4).unfair(0.1).pooled(0.1, FAST, 1, 200, 7, 2400)),
				overload("triple-10s", 0.9, 5, 65, (node) -> node.connections(4).pooled(10, slow, 5, 10, 65, 120)),
				overload("two-nodes-100ms", 0.9, 1, 7,
						(node) -> node.connections(2).pooled(0.1, Work.about(0.008), 1, 62, 1.1, 750, 7, 1250)),
				overload("two-nodes-10s", 0.9, 5, 65,
						(node) -> node.connections(2).pooled(10, slow, 5, 5, 11, 60, 65, 100)));
	}

	static Stream<Arguments> fastCalls() {
		return DoubleStream.of(0.22, 0.5, 0.9).boxed().flatMap((share) -> {
			double ratio = share / (1 - share);
			return Stream.of(
					overload("timeout of 100 ms, share of " + share, 0.85, 1, 7,
							(node) -> node.connections(2)
								.pooled(0.1, FAST, 1, 100, 7, 1200)
								.parallel(0.1, Work.about(0.001, 0.5), 1, 100 * ratio, 7, 1200 * ratio)),
					overload("timeout of 10 s, share of " + share, 0.9, 70, 130,
							(node) -> node.connections(4)
								.pooled(10, Work.about(0.1), 5, 10, 130, 120)
								.parallel(10, FAST, 5, 10 * ratio, 130, 120 * ratio)));
		});
	}

	@ParameterizedTest
	@MethodSource({ "overloads", "benchmark", "fastCalls" })
	void overloadKeepsItsGoodput(UnaryOperator<Replay> scenario, double goodput, double from, double to) {
		assertThat(replays(true, scenario).map((replay) -> replay.goodput(from, to)))
			.allMatch((each) -> each >= goodput);
	}

	@Test
	void goodputDoesNotDependOnWhereInARoundTheOverloadBegins() {
		assertThat(IntStream.range(0, 100).mapToDouble((i) -> {
			double onset = 5 + i * 0.05;
			Replay node = new Replay(true, Style.UNINTERRUPTED, i * 7919).connections(2);
			return node.pooled(10, Work.about(0.1), onset, 5, onset + 60, 60).run().goodput(onset, onset + 60);
		})).allMatch((goodput) -> goodput >= 0.9);
	}

	@Test
	void whenLoadDropsThenFailuresEndWithinOneTimeout() {
		assertThat(replays(true, (node) -> node.pooled(0.1, FAST, TRIPLE)).map(Replay::lastFailure))
			.allMatch((time) -> time < 5.1);
		assertThat(replays(true, (node) -> node.pooled(10, SLOW, SLOW_TRIPLE)).map(Replay::lastFailure))
			.allMatch((time) -> time < 110);
	}

	@Test
	void callsThatHangAfterAnOverloadDoNotKeepTheLimit() {
		assertThat(replays(true,
				(node) -> node.connections(2)
					.pooled(2, RARE, 10, 5, 30, 40, 130, 5.6)
					.parallel(2, Work.about(20, 0), 30, 0.001, 130, 2.4))
			.map((replay) -> replay.rejectedAfter(60))).containsOnly(0L);
	}

	@Test
	void overloadOfAnotherMethodDoesNotKeepTheLimitOfASlowOne() {
		assertThat(replays(true,
				(node) -> node.pooled("find", 2, SLOW, 5, 40, 90, 480)
					.pooled(2, SLOW, 5, 10, 20, 200)
					.parallel(2, Work.about(1.3, 0), 20, 0.001, 90, 25))
			.map((replay) -> replay.rejectedAfter("count", 50))).containsOnly(0L);
	}

	@Test
	void whenPoolStaysSlowThenLimitBeginsOnlyAfterMisses() {
		assertThat(replays(true, (node) -> node.connections(10).pooled(10, SLOW, 90, 50).stall(20, 90, 10)))
			.allSatisfy((replay) -> {
				assertThat(replay.rejections()[0]).isGreaterThan(replay.firstMiss());
				assertThat(replay.successesAfter(70)).isGreaterThan(300);
			});
	}

	@Test
	void whenLimitIsUndoneThenTheNextWaitsFourTimeouts() {
		// Each wave looks like a queue that fills
		Work waves = (random, now) -> 1 + now % 5 / 3;
		Replay node = new Replay(true, Style.UNINTERRUPTED, 1).parallel(2, waves.sometimes(0.5, FAST), 60, 200);
		double[] times = node.run().rejections();
		assertThat(
				IntStream.range(1, times.length).mapToDouble((i) -> times[i] - times[i - 1]).filter((gap) -> gap > 1))
			.isNotEmpty()
			.allMatch((gap) -> gap > 8);
	}

	@Test
	void overdueResultsRevealTheQueueOfRarelyCalledMethods() {
		Replay node = new Replay(true, Style.UNINTERRUPTED, 1).connections(2);
		List.of("a", "b", "c", "d", "e").forEach((method) -> node.pooled(method, 2, RARE, 10, 1, 70, 6));
		assertThat(node.run().goodput(10, 70)).isGreaterThan(0.2);
	}

	@Test
	void whenLimitIsDisabledThenOverloadIsOnlyReported() {
		assertThat(replays(false, (node) -> node.pooled(0.1, FAST, TRIPLE))).allSatisfy((replay) -> {
			assertThat(replay.hasReportedPileUp()).isTrue();
			assertThat(replay.rejected()).isZero();
			assertThat(replay.goodput(1, 5)).isLessThan(0.1);
		});
	}

	static Stream<Arguments> noOverload() {
		Work hang = (random, now) -> 50.005 - now;
		return Stream.of(
				scenario("bursts", (node) -> node.pooled(0.1, FAST, 1, 200, 1.025, 5300, 2, 200, 2.025, 5300, 3, 200)),
				scenario("burst of 9 s", (node) -> node.pooled(10, SLOW, 10, 5, 12, 720, 30, 5)),
				scenario("stalled pool", (node) -> node.pooled(10, SLOW, 40, 100).stall(12, 19)),
				scenario("long polls triple",
						(node) -> node.parallel(10, Work.about(8, 0).sometimes(0.3, Work.about(2, 0.4)), 60, 20, 120,
								60)),
				scenario("long polls time out",
						(node) -> node.parallel(10, (random, now) -> 100 * random.nextDouble(), 300, 20)),
				scenario("slow calls surge", (node) -> node.parallel(10, Work.about(6, 0.15), 30, 2, 90, 100)),
				scenario("cold start", (node) -> node.pooled(0.1, FAST.between(0, 0.01, Work.about(0.07)), 3, 800)),
				scenario("20 times slower", (node) -> node.parallel(10, SLOW.between(20, 60, Work.about(1)), 80, 100)),
				scenario("20 times slower, to 7 s",
						(node) -> node.parallel(10, Work.about(0.35).between(20, 60, Work.about(7)), 80, 100)),
				scenario("hang, timeout of 100 ms", (node) -> node.parallel(0.1, FAST.between(20, 50, hang), 60, 200)),
				scenario("hang, timeout of 10 s", (node) -> node.parallel(10, FAST.between(20, 50, hang), 60, 200)),
				scenario("hang of long polls",
						(node) -> node.parallel(10, Work.about(8, 0).between(20, 50, hang), 60, 50)));
	}

	@ParameterizedTest
	@MethodSource("noOverload")
	void withoutOverloadNothingIsRejectedOrReported(UnaryOperator<Replay> scenario) {
		assertThat(replays(true, scenario).map(Replay::rejected)).containsOnly(0L);
		assertThat(replays(false, scenario).map(Replay::hasReportedPileUp)).containsOnly(false);
	}

	static Stream<Arguments> ambiguous() {
		Work gradual = (random, now) -> Work.about((now - 19) / 4).seconds(random, now);
		return Stream.of(
				loss("3% very slow calls", 0.01,
						(node) -> node.pooled(0.1, FAST.sometimes(0.03, Work.about(0.15)), 8, 600)),
				loss("GC pause", 0.02, (node) -> node.pooled(0.1, FAST, 3, 800).pause(1, 1.3)),
				loss("as slow as the timeout", 0.04,
						(node) -> node.parallel(0.1, FAST.between(1, 6, Work.about(0.1)), 8, 400)),
				loss("twice the timeout", 0.02,
						(node) -> node.parallel(0.1, FAST.between(1, 6, Work.about(0.2)), 8, 400)),
				loss("gradually slower", 0.1, (node) -> node.parallel(10, SLOW.between(20, 60, gradual), 80, 100)));
	}

	@ParameterizedTest
	@MethodSource("ambiguous")
	void whenTroubleResemblesAQueueThenFewCallsAreLost(UnaryOperator<Replay> scenario, double loss) {
		Iterator<Replay> unlimited = replays(false, scenario).iterator();
		assertThat(replays(true, scenario).map((replay) -> unlimited.next().successShare() - replay.successShare()))
			.allMatch((each) -> each <= loss);
	}

	static Stream<Arguments> harmless() {
		Work ramp = (random, now) -> Math.min(1.7, Math.max(0.02, (now - 10) / 5));
		Work nearTimeout = (random, now) -> 1.7 + 0.5 * random.nextDouble();
		return Stream.of(
				scenario("brief slowdown",
						(node) -> node.connections(10).pooled(10, Work.about(0.05, 0), 25, 50).stall(8, 16, 10)),
				scenario("slower partner, and overload of another method",
						(node) -> node.connections(3)
							.parallel(2, ramp, 80, 33)
							.pooled("export", 10, Work.about(0.1, 0), 80, 50)),
				scenario("partner near the timeout",
						(node) -> node.parallel(2, nearTimeout.between(0, 5, FAST), 45, 33)),
				scenario("half of the long polls time out",
						(node) -> node.parallel(10, (random, now) -> -14 * Math.log(random.nextDouble()), 100, 10, 300,
								40)),
				scenario("few varying calls", (node) -> node.parallel(2, Work.about(1.5, 0.5), 600, 4)),
				scenario("batches on a timer",
						(node) -> node.parallel(2, (random, now) -> 1.9 - now % 1.8, 20, 20, 60, 100)),
				scenario("batches that fill slowly", (node) -> node.batched(100, 2, SLOW, 20, 400, 40, 100, 100, 45)));
	}

	@ParameterizedTest
	@MethodSource("harmless")
	void asManyCallsSucceedAsWithoutTheLimit(UnaryOperator<Replay> scenario) {
		Iterator<Replay> unlimited = replays(false, scenario).iterator();
		assertThat(replays(true, scenario)
			.map((replay) -> (double) replay.successes("count") / unlimited.next().successes("count")))
			.allMatch((each) -> each >= 0.97);
	}

	/** Scenarios in which the limit begins, but does not lower the latency. */
	static Stream<Arguments> misleading() {
		Work creeping = (random, now) -> Math.min(1.8, Math.max(0, (now - 10) / 5)) + 0.35 * random.nextDouble();
		Work longPoll = Work.about(1.8, 0).sometimes(0.3, (random, now) -> 1.8 * random.nextDouble());
		return Stream.of(scenario("partner creeps beyond the timeout", (node) -> node.parallel(2, creeping, 300, 33)),
				scenario("partner mostly beyond the timeout",
						(node) -> node.parallel(2, Work.about(2.3, 0.1).between(0, 20, FAST), 300, 33)),
				scenario("creeping partner, and overload of another method",
						(node) -> node.parallel(2, creeping, 300, 33).pooled("export", 10, Work.about(0.4), 300, 50)),
				scenario("long polls after an overload",
						(node) -> node.connections(1)
							.pooled(2, SLOW, 5, 5, 15, 60)
							.parallel(2, longPoll, 15, 0.001, 300, 60)),
				scenario("batches after an overload",
						(node) -> node.connections(1)
							.pooled(2, SLOW, 5, 5, 15, 60)
							.batched(50, 2, SLOW, 15, 0.001, 300, 60)));
	}

	@ParameterizedTest
	@MethodSource("misleading")
	void futileLimitIsUndoneWithinSevenTimeouts(UnaryOperator<Replay> scenario) {
		assertThat(replays(true, scenario).map((replay) -> secondsWithRejections(replay, 15)))
			.anyMatch((seconds) -> seconds > 0)
			.allMatch((seconds) -> seconds <= 14);
	}

	private static long secondsWithRejections(Replay replay, double from) {
		return DoubleStream.of(replay.rejections()).filter((time) -> time > from).map(Math::floor).distinct().count();
	}

	private static Stream<Replay> replays(boolean limiting, UnaryOperator<Replay> scenario) {
		return IntStream.range(0, 15).mapToObj((i) -> {
			Replay replay = scenario.apply(new Replay(limiting, Style.values()[i / 5], i % 5)).run();
			assertThat(replay.inFlight()).isZero();
			return replay;
		});
	}

	private static Arguments overload(String name, double goodput, double from, double to,
			UnaryOperator<Replay> calls) {
		return Arguments.argumentSet(name, calls, goodput, from, to);
	}

	private static Arguments scenario(String name, UnaryOperator<Replay> calls) {
		return Arguments.argumentSet(name, calls);
	}

	private static Arguments loss(String name, double share, UnaryOperator<Replay> calls) {
		return Arguments.argumentSet(name, calls, share);
	}

}
