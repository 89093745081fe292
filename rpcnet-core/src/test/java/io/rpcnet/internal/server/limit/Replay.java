package io.rpcnet.internal.server.limit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.DoubleUnaryOperator;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.server.limit.HiddenQueue.Outcome;

/**
 * Replays seeded calls against {@link HiddenQueue}, in front of a simulated pool of 8
 * connections. Times are in seconds of a fake clock, and no caller retries.
 */
final class Replay {

	private final PriorityQueue<Event> events = new PriorityQueue<>(Comparator.comparingDouble(Event::time));

	private final Map<String, HiddenQueue> queues = new HashMap<>();

	private final Deque<Call> waiting = new ArrayDeque<>();

	private final List<Call> calls = new ArrayList<>();

	private final HiddenQueues node;

	private final Style style;

	private final List<Call> batch = new ArrayList<>();

	private final Random random;

	private int connections = 8;

	private int batchSize;

	private int busy;

	private double now;

	private double overtaking;

	private DoubleUnaryOperator pause = (time) -> time;

	private DoubleUnaryOperator slowdown = (time) -> 1;

	/** Create a node without calls. */
	Replay(boolean limiting, Style style, int seed) {
		this.node = new HiddenQueues(limiting);
		this.style = style;
		this.random = new Random(seed);
	}

	/**
	 * Add calls that need a connection.
	 * @param load pairs of the end of a phase and its calls per second
	 */
	Replay pooled(double timeout, Work work, double... load) {
		return pooled("count", timeout, work, load);
	}

	Replay pooled(String method, double timeout, Work work, double... load) {
		return add(method, Path.POOL, timeout, work, load);
	}

	/** Add calls that never wait for each other. */
	Replay parallel(double timeout, Work work, double... load) {
		return add("count", Path.PARALLEL, timeout, work, load);
	}

	/** Add calls that wait until a batch of this size is full, and then work together. */
	Replay batched(int size, double timeout, Work work, double... load) {
		this.batchSize = size;
		return add("count", Path.BATCH, timeout, work, load);
	}

	private Replay add(String method, Path path, double timeout, Work work, double... load) {
		HiddenQueue queue = this.queues.computeIfAbsent(method, (name) -> new HiddenQueue(name, this.node));
		for (int i = 0; i < load.length; i += 2) {
			for (double time = (i > 0) ? load[i - 2] : 0; time < load[i]; time -= Math.log(1 - this.random.nextDouble())
					/ load[i + 1]) {
				this.calls.add(new Call(queue, path, time, timeout, work.seconds(this.random, time)));
			}
		}
		return this;
	}

	/** Change the size of the pool. */
	Replay connections(int count) {
		this.connections = count;
		return this;
	}

	/** Stop the JVM for a while. */
	Replay pause(double from, double to) {
		this.pause = (time) -> (time > from && time < to) ? to : time;
		return this;
	}

	/** Hold back the calls of a period until its end, while their deadlines run. */
	Replay delay(double from, double to) {
		this.calls.stream().filter((call) -> call.arrival >= from && call.arrival < to).forEach((call) -> {
			call.timeout -= to - call.arrival;
			call.arrival = to;
		});
		this.calls.removeIf((call) -> call.timeout <= 0);
		return this;
	}

	/** Make the pool 20 times slower for a while. */
	Replay stall(double from, double to) {
		return stall(from, to, 20);
	}

	Replay stall(double from, double to, double factor) {
		this.slowdown = (time) -> (time > from && time < to) ? factor : 1;
		return this;
	}

	/** Give a share of the free connections to the newest call, as HikariCP does. */
	Replay unfair(double share) {
		this.overtaking = share;
		return this;
	}

	Replay run() {
		this.calls.forEach((call) -> schedule(call.arrival, call::arrive));
		for (Event event = this.events.poll(); event != null; event = this.events.poll()) {
			this.now = event.time();
			event.action().run();
		}
		this.batch.stream().filter((call) -> call.abandoned != null).forEach(Call::finish);
		return this;
	}

	private void schedule(double time, Runnable action) {
		this.events.add(new Event(this.pause.applyAsDouble(time), action));
	}

	private void serveWaitingCalls() {
		while (this.busy < this.connections && !this.waiting.isEmpty()) {
			Call next = (this.random.nextDouble() < this.overtaking) ? this.waiting.removeLast()
					: this.waiting.removeFirst();
			if (!next.stopped) {
				this.busy++;
				next.connected = true;
				next.start();
			}
		}
	}

	/** Return the share of the pool's time that has served successful calls. */
	double goodput(double from, double to) {
		return this.calls.stream()
			.filter((call) -> call.path == Path.POOL && call.succeeded >= from && call.succeeded < to)
			.mapToDouble((call) -> call.work)
			.sum() / this.connections / (to - from);
	}

	double successShare() {
		return (double) this.calls.stream().filter(Call::hasSucceeded).count() / this.calls.size();
	}

	long successes(String method) {
		HiddenQueue queue = this.queues.get(method);
		return this.calls.stream().filter((call) -> call.queue == queue && call.hasSucceeded()).count();
	}

	long successesAfter(double time) {
		return this.calls.stream().filter((call) -> call.succeeded >= time).count();
	}

	/**
	 * Return when the rejected calls of the default method arrived, in ascending order.
	 */
	double[] rejections() {
		HiddenQueue queue = this.queues.get("count");
		return this.calls.stream()
			.filter((call) -> call.queue == queue && call.rejected)
			.mapToDouble((call) -> call.arrival)
			.sorted()
			.toArray();
	}

	/** Return when the first call missed its deadline. */
	double firstMiss() {
		return this.calls.stream()
			.filter((call) -> !call.rejected && !call.hasSucceeded())
			.mapToDouble((call) -> call.arrival + call.timeout)
			.min()
			.orElse(Double.POSITIVE_INFINITY);
	}

	long rejected() {
		return rejectedAfter(0);
	}

	long rejectedAfter(double time) {
		return this.calls.stream().filter((call) -> call.rejected && call.arrival >= time).count();
	}

	long rejectedAfter(String method, double time) {
		HiddenQueue queue = this.queues.get(method);
		return this.calls.stream()
			.filter((call) -> call.queue == queue && call.rejected && call.arrival >= time)
			.count();
	}

	/** Return when the last call that has failed arrived. */
	double lastFailure() {
		return this.calls.stream()
			.filter((call) -> !call.hasSucceeded())
			.mapToDouble((call) -> call.arrival)
			.max()
			.orElse(0);
	}

	boolean hasReportedPileUp() {
		return this.calls.stream().anyMatch((call) -> call.piledUp);
	}

	long inFlight() {
		return this.queues.values().stream().mapToLong(HiddenQueue::inFlight).sum();
	}

	private static long nanos(double seconds) {
		return (long) (seconds * 1e9);
	}

	/** What a missed deadline does to a handler. */
	enum Style {

		/** It runs to its end, like a blocking handler or a future. */
		UNINTERRUPTED,

		/** It is cancelled, but a query that has begun keeps its connection. */
		INTERRUPTED,

		/** It is cancelled and frees its connection, like a publisher or a coroutine. */
		REACTIVE

	}

	private enum Path {

		POOL, PARALLEL, BATCH

	}

	/** The duration of a call that does not wait. */
	interface Work {

		double seconds(Random random, double now);

		static Work about(double mean) {
			return about(mean, 0.25);
		}

		static Work about(double mean, double spread) {
			return (random, now) -> mean * Math.exp(spread * random.nextGaussian() - spread * spread / 2);
		}

		default Work between(double from, double to, Work other) {
			return (random, now) -> ((now >= from && now < to) ? other : this).seconds(random, now);
		}

		default Work sometimes(double share, Work other) {
			return (random, now) -> ((random.nextDouble() < share) ? other : this).seconds(random, now);
		}

	}

	private record Event(double time, Runnable action) {
	}

	private final class Call {

		private final HiddenQueue queue;

		private final Path path;

		private final double work;

		private double timeout;

		private double arrival;

		private double succeeded = -1;

		private boolean rejected;

		private boolean stopped;

		private boolean connected;

		private boolean piledUp;

		private HiddenQueue.@Nullable AbandonedHandler abandoned;

		Call(HiddenQueue queue, Path path, double arrival, double timeout, double work) {
			this.queue = queue;
			this.path = path;
			this.arrival = arrival;
			this.timeout = timeout;
			this.work = work;
		}

		boolean hasSucceeded() {
			return this.succeeded >= 0;
		}

		void arrive() {
			this.arrival = Replay.this.now;
			this.rejected = !this.queue.tryEnter(nanos(this.arrival), nanos(this.timeout));
			if (this.rejected) {
				return;
			}
			schedule(this.arrival + this.timeout, this::expire);
			switch (this.path) {
				case POOL -> {
					Replay.this.waiting.add(this);
					serveWaitingCalls();
				}
				case PARALLEL -> start();
				case BATCH -> joinBatch();
			}
		}

		private void joinBatch() {
			Replay.this.batch.add(this);
			if (Replay.this.batch.size() == Replay.this.batchSize) {
				Replay.this.batch.forEach((call) -> schedule(Replay.this.now + this.work, call::finish));
				Replay.this.batch.clear();
			}
		}

		void start() {
			schedule(Replay.this.now + this.work * Replay.this.slowdown.applyAsDouble(Replay.this.now), this::finish);
		}

		void expire() {
			if (hasSucceeded()) {
				return;
			}
			this.stopped = Replay.this.style != Style.UNINTERRUPTED;
			if (this.stopped) {
				this.queue.leave(Outcome.TIMEOUT, latency(), nanos(this.timeout));
			}
			else {
				this.abandoned = this.queue.abandon(nanos(this.timeout));
			}
			this.piledUp = this.queue.reportTimeout();
			if (Replay.this.style == Style.REACTIVE) {
				disconnect();
			}
		}

		void finish() {
			if (this.abandoned != null) {
				this.abandoned.leave(Outcome.RESULT, latency());
			}
			else if (!this.stopped) {
				this.succeeded = Replay.this.now;
				this.queue.leave(Outcome.RESULT, latency(), nanos(this.timeout));
			}
			disconnect();
		}

		private void disconnect() {
			if (this.connected) {
				this.connected = false;
				Replay.this.busy--;
				serveWaitingCalls();
			}
		}

		private long latency() {
			return nanos(Replay.this.now - this.arrival);
		}

	}

}
