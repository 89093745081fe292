package io.rpcnet.benchmarks.chaos;

import java.time.Duration;
import java.util.function.DoublePredicate;

import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcException;
import io.rpcnet.benchmarks.harness.Completion;
import io.rpcnet.benchmarks.harness.Failures;
import io.rpcnet.benchmarks.harness.OpenLoop;

/**
 * Calls a cluster at a fixed rate, and records what each call was disturbed by.
 */
final class ChaosLoad {

	private static final Duration DEADLINE = Duration.ofSeconds(10);

	private final ChaosCalls calls;

	private final DisturbedCalls idempotent = new DisturbedCalls();

	private final DisturbedCalls others = new DisturbedCalls();

	private final Failures failures = new Failures();

	private volatile Phase phase = new Phase(Disturbance.NONE);

	ChaosLoad(ChaosCalls calls) {
		this.calls = calls;
	}

	/**
	 * Return the setting for the deadline of all calls.
	 * @return a setting of members that call
	 */
	static String deadline() {
		return "--rpcnet.client.timeout=" + DEADLINE;
	}

	/**
	 * Begin calls as long as a condition holds, and wait for their answers.
	 * @param perSecond how many calls to begin a second
	 * @param condition tells by the nanoseconds since the start whether to begin a call
	 * @return what came of the load as a whole
	 * @throws InterruptedException if the thread is interrupted
	 */
	OpenLoop.Result run(int perSecond, DoublePredicate condition) throws InterruptedException {
		return new OpenLoop((completion) -> {
			int id = this.calls.newId();
			this.calls.call(id, new Observed(id, completion));
		}).run(perSecond, condition, DEADLINE, (failure) -> OpenLoop.Outcome.FAILED);
	}

	/**
	 * Take note that a disturbance begins or ends.
	 * @param disturbance what happens from now on
	 */
	void disturbedBy(Disturbance disturbance) {
		this.phase = this.phase.then(disturbance);
	}

	ChaosReport report(long executed, long repeated) {
		return new ChaosReport(this.idempotent.figures(), this.others.figures(), executed, repeated);
	}

	void printFailures() {
		this.failures.print();
	}

	private final class Observed implements Completion {

		private final int id;

		private final Completion actual;

		private final Phase phase = ChaosLoad.this.phase;

		private final long begun = System.nanoTime();

		private Observed(int id, Completion actual) {
			this.id = id;
			this.actual = actual;
		}

		@Override
		public void succeeded(Object answer) {
			if (answer.equals(this.id)) {
				record(null);
				this.actual.succeeded(answer);
			}
			else {
				failed(new IllegalStateException("the answer is that of another call"));
			}
		}

		@Override
		public void failed(Throwable failure) {
			ChaosLoad.this.failures.add(this.phase.disturbance().toString(), failure);
			record((failure instanceof RpcException ex) ? ex.status().name() : failure.getClass().getSimpleName());
			this.actual.failed(failure);
		}

		private void record(@Nullable String status) {
			DisturbedCalls same = ChaosCalls.isIdempotent(this.id) ? ChaosLoad.this.idempotent : ChaosLoad.this.others;
			same.add(this.phase.disturbance(), System.nanoTime() - this.begun, status);
		}

	}

}
