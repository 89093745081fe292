package io.rpcnet.internal.server.pool;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.stream.IntStream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CarrierQueue}, in simulated time.
 */
class CarrierQueueTests {

	private static final long MICROS = 1000;

	private static final long MILLIS = 1000 * MICROS;

	private final CarrierQueue queue = new CarrierQueue(2);

	private final Deque<Call> waiting = new ArrayDeque<>();

	/** When each carrier is free again. */
	private final Queue<Long> carriers = new PriorityQueue<>(List.of(0L, 0L));

	private int inTime;

	@ParameterizedTest
	@ValueSource(ints = { 3, 10 })
	void goodputSurvivesOverload(int load) {
		Random random = new Random(76);
		// Two carriers finish 1,000 calls of 2 ms in a second
		for (long now = 0; now < 5000 * MILLIS; now += (long) (random.nextExponential() * MILLIS / load)) {
			send(now, 40 * MILLIS, 2 * MILLIS);
		}
		runUntil(Long.MAX_VALUE);
		assertThat(this.inTime).isGreaterThan(4750);
	}

	@ParameterizedTest
	@CsvSource({ "20, 1000", "2000, 5100" })
	void burstThatFitsSucceeds(int busyMicros, int timeoutMillis) {
		IntStream.range(0, 5000).forEach((i) -> send(i * MICROS, timeoutMillis * MILLIS, busyMicros * MICROS));
		runUntil(Long.MAX_VALUE);
		assertThat(this.inTime).isEqualTo(5000);
	}

	private void send(long now, long timeout, long busy) {
		runUntil(now);
		Call call = new Call(now, now + timeout, busy);
		if (this.queue.offer(call, now)) {
			this.waiting.add(call);
		}
	}

	private void runUntil(long now) {
		while (!this.waiting.isEmpty() && this.carriers.element() <= now) {
			Call call = this.waiting.remove();
			long start = Math.max(this.carriers.remove(), call.arrival());
			this.queue.start(call, call.arrival(), start);
			this.carriers.add((start < call.deadline()) ? start + call.busy() : start);
			this.inTime += (start + call.busy() <= call.deadline()) ? 1 : 0;
		}
	}

	private record Call(long arrival, long deadline, long busy) implements PoolTask.Sheddable {

		@Override
		public void shed() {
		}

	}

}
