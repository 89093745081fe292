package io.rpcnet.internal.server.pool;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link HandlerQueue}, in simulated time.
 */
class HandlerQueueTests {

	private static final long MILLIS = TimeUnit.MILLISECONDS.toNanos(1);

	private static final int THREADS = 20;

	private static final int NO_DEADLINE = -1;

	private static final int HANGS = 1_000_000;

	private final Random random = new Random(63);

	private Simulation node = new Simulation(THREADS, 8, 200_000);

	@Test
	void hangingContractsLeaveReserveThreadsToTheOthers() {
		List<Integer> started = Stream.of("a", "b", "c", "d", "e", "f")
			.map((contract) -> count(this.node.burst(contract, 400, NO_DEADLINE, () -> HANGS), Outcome.RUNNING))
			.toList();
		assertThat(started).containsExactly(THREADS, 4, 2, 1, 1, 0);
	}

	@Test
	void withoutAReserveAFreedThreadGoesToTheContractThatHoldsFewest() {
		this.node = new Simulation(2, 0, 1000);
		this.node.burst("slow", 100, NO_DEADLINE, () -> 1000);
		List<Call> fast = this.node.burst("fast", 10, NO_DEADLINE, () -> 1);
		assertThat(count(fast, Outcome.RUNNING)).isZero();
		this.node.advance(1020 * MILLIS);
		assertThat(count(fast, Outcome.IN_TIME)).isEqualTo(10);
	}

	@Test
	void fullQueueRejectsItsContractButNotOneThatFindsAReserveThread() {
		this.node = new Simulation(THREADS, 8, 5);
		this.node.burst("slow", THREADS + 5, NO_DEADLINE, () -> HANGS);
		assertThatExceptionOfType(RejectedExecutionException.class)
			.isThrownBy(() -> this.node.burst("slow", 1, NO_DEADLINE, () -> HANGS));
		assertThat(count(this.node.burst("fast", 1, NO_DEADLINE, () -> 1), Outcome.RUNNING)).isOne();
	}

	@Test
	void burstThatIsTooLargeLosesOnlyItsTailAndAtHalfOfItsTimeout() {
		List<Call> burst = this.node.burst("a", 2000, 1000, () -> 50);
		this.node.advance(550 * MILLIS);
		assertThat(count(burst, Outcome.SHED)).isBetween(1400, 1600);
		this.node.finishAll();
		assertThat(count(burst, Outcome.IN_TIME)).isEqualTo(400);
	}

	@Test
	void callsWithoutADeadlineAreNeverShed() {
		this.node.burst("a", 2000, 1000, () -> 50);
		this.node.advance(550 * MILLIS);
		List<Call> oneWay = this.node.burst("a", 2000, NO_DEADLINE, () -> 50);
		this.node.finishAll();
		assertThat(count(oneWay, Outcome.IN_TIME)).isEqualTo(2000);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 3, THREADS })
	void burstThatFitsSucceedsWhateverCameBefore(int threads) {
		for (int i = 0; i < 100; i++) {
			this.node = new Simulation(threads, 0, 200_000);
			int before = 1 + this.random.nextInt(3000);
			this.node.burst("a", this.random.nextInt(100), NO_DEADLINE, () -> before);
			this.node.finishAll();
			int mean = 2 + this.random.nextInt(50);
			List<Call> burst = this.node.burst("a", 80 * threads, 100 * mean,
					() -> mean / 2 + this.random.nextInt(mean + 1));
			this.node.finishAll();
			assertThat(count(burst, Outcome.IN_TIME)).as("run %d", i).isEqualTo(burst.size());
		}
	}

	@Test
	void burstThatFitsExactlySucceeds() {
		for (int rounds = 1; rounds < 30; rounds++) {
			List<Call> burst = this.node.burst("a", rounds * THREADS, rounds * 50, () -> 50);
			this.node.finishAll();
			assertThat(count(burst, Outcome.IN_TIME)).isEqualTo(burst.size());
		}
	}

	@ParameterizedTest
	@CsvSource({ "20, 3000", "80, 1000" })
	void burstSurvivesAStallOrAColdCache(int slowCalls, int millis) {
		AtomicInteger number = new AtomicInteger();
		List<Call> burst = this.node.burst("a", 5000, 10_000,
				() -> (number.incrementAndGet() <= slowCalls) ? millis : 5);
		this.node.finishAll();
		assertThat(count(burst, Outcome.IN_TIME)).isEqualTo(5000);
	}

	@Test
	void periodicBurstsThatFitRecoverFromOneThatDoesNot() {
		List<Call> burst = List.of();
		for (int second = 0; second < 5; second++) {
			burst = this.node.burst("a", (second == 0) ? 6000 : 3000, 1000, () -> 5);
			this.node.advance(900 * MILLIS);
		}
		assertThat(count(burst, Outcome.IN_TIME)).isEqualTo(3000);
	}

	@Test
	void impatientCallerDoesNotShortenTheQueueForPatientOnes() {
		List<Call> patient = new ArrayList<>(this.node.burst("a", 1500, 10_000, () -> 50));
		this.node.advance(200 * MILLIS);
		assertThat(count(this.node.burst("a", 1, 100, () -> 50), Outcome.SHED)).isOne();
		patient.addAll(this.node.burst("a", 1500, 10_000, () -> 50));
		this.node.finishAll();
		assertThat(count(patient, Outcome.IN_TIME)).isEqualTo(3000);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 5 })
	void goodputSurvivesThreeTimesTheCapacity(int contracts) {
		// 20 threads finish 2,000 calls of 10 ms in a second
		List<Call> calls = offer(6000, contracts, 100, () -> 5 + this.random.nextInt(11));
		assertThat(count(calls, Outcome.IN_TIME)).isGreaterThan((int) (0.95 * 2000 * 5));
		this.node.advance(2000 * MILLIS);
		List<Call> burst = this.node.burst("0", 160, 100, () -> 10);
		this.node.finishAll();
		assertThat(count(burst, Outcome.IN_TIME)).as("a burst after the overload").isEqualTo(160);
	}

	@Test
	void goodputSurvivesHandlersThatCompeteForTheProcessors() {
		this.node.computes = true;
		// 2 processors finish 500 calls of 4 ms in a second, but 20 at once take 40 ms
		assertThat(count(offer(1500, 1, 35, () -> 4), Outcome.IN_TIME)).isGreaterThan((int) (0.8 * 500 * 5));
	}

	@Test
	void slowDependencyThatRecoversWithinTheTimeoutCostsNoCall() {
		assertThat(count(slowSpell(6), Outcome.IN_TIME)).isEqualTo(2000);
	}

	@Test
	void rejectionsStopAsSoonAsASlowDependencyHasRecovered() {
		List<Call> calls = slowSpell(15);
		assertThat(count(calls.subList(0, 1500), Outcome.SHED)).isPositive();
		// The last slow calls hold their threads for another 1.6 s
		assertThat(count(calls.subList(1660, 2000), Outcome.IN_TIME)).isEqualTo(340);
	}

	/**
	 * Send 100 calls a second for 20 seconds, the first of which meet a slow dependency.
	 */
	private List<Call> slowSpell(int seconds) {
		this.node.burst("a", 100, NO_DEADLINE, () -> 10);
		this.node.finishAll();
		this.node.slowUntil = this.node.now + seconds * 1000 * MILLIS;
		List<Call> calls = new ArrayList<>();
		for (int i = 0; i < 2000; i++) {
			calls.addAll(this.node.burst("a", 1, 10_000, () -> 10));
			this.node.advance(10 * MILLIS);
		}
		this.node.finishAll();
		return calls;
	}

	/** Send calls at random times for five seconds. */
	private List<Call> offer(int perSecond, int contracts, int timeout, IntSupplier millis) {
		List<Call> calls = new ArrayList<>();
		for (int i = 0; i < 5 * perSecond; i++) {
			this.node.advance((long) (this.random.nextExponential() * 1e9 / perSecond));
			calls.addAll(this.node.burst(String.valueOf(i % contracts), 1, timeout, millis));
		}
		this.node.finishAll();
		return calls;
	}

	private static int count(List<Call> calls, Outcome outcome) {
		return (int) calls.stream().filter((call) -> call.outcome == outcome).count();
	}

	private enum Outcome {

		WAITING, SHED, RUNNING, IN_TIME, LATE

	}

	private static final class Call implements PoolTask.Sheddable {

		private Outcome outcome = Outcome.WAITING;

		private PoolTask task;

		private long deadline;

		private long work;

		private long started;

		private long end;

		@Override
		public long deadline() {
			return this.deadline;
		}

		@Override
		public void shed() {
			this.outcome = Outcome.SHED;
		}

	}

	/** Uses a queue as the threads of a {@link HandlerPool} do. */
	private static final class Simulation {

		private static final int PROCESSORS = 2;

		private final HandlerQueue queue;

		private final Map<String, ContractQueue.Method> methods = new HashMap<>();

		private final Map<PoolTask, Call> calls = new HashMap<>();

		private final Queue<Call> running = new PriorityQueue<>(Comparator.comparingLong((call) -> call.end));

		/** Whether handlers share the processors, instead of waiting for a resource. */
		private boolean computes;

		private long now = -5000 * MILLIS;

		/** Until then, a call takes 1.6 s. */
		private long slowUntil = Long.MIN_VALUE;

		Simulation(int threads, int reserve, int capacity) {
			this.queue = new HandlerQueue(threads, reserve, 0, capacity, PROCESSORS);
		}

		List<Call> burst(String contract, int count, int timeout, IntSupplier millis) {
			return IntStream.range(0, count).mapToObj((i) -> send(contract, timeout, millis.getAsInt())).toList();
		}

		private Call send(String contract, int timeout, int millis) {
			Call call = new Call();
			call.work = millis * MILLIS;
			call.deadline = (timeout != NO_DEADLINE) ? this.now + timeout * MILLIS : Long.MAX_VALUE;
			call.task = new PoolTask(null, this.methods.computeIfAbsent(contract, this.queue::addMethod), null,
					(timeout != NO_DEADLINE) ? call : null, null);
			this.calls.put(call.task, call);
			if (!this.queue.offer(call.task, this.now)) {
				call.shed();
			}
			startCalls();
			return call;
		}

		private void startCalls() {
			for (PoolTask task = this.queue.start(); task != null; task = this.queue.start()) {
				Call call = this.calls.remove(task);
				call.outcome = Outcome.RUNNING;
				call.started = this.now;
				call.work = (this.now < this.slowUntil) ? 1600 * MILLIS : call.work;
				call.end = this.now + (this.computes
						? call.work * Math.max(PROCESSORS, this.running.size() + 1) / PROCESSORS : call.work);
				task.cpuNanos = this.computes ? call.work : 0;
				this.running.add(call);
			}
		}

		void advance(long nanos) {
			long until = this.now + nanos;
			while (!this.running.isEmpty() && this.running.peek().end <= until) {
				finishNext();
			}
			this.now = until;
		}

		void finishAll() {
			while (!this.running.isEmpty()) {
				finishNext();
			}
		}

		private void finishNext() {
			Call call = this.running.remove();
			this.now = call.end;
			call.outcome = (this.now <= call.deadline) ? Outcome.IN_TIME : Outcome.LATE;
			List<PoolTask.Sheddable> late = new ArrayList<>();
			this.queue.finish(call.task, this.now - call.started, this.now, late);
			late.forEach(PoolTask.Sheddable::shed);
			this.queue.release(call.task);
			startCalls();
		}

	}

}
