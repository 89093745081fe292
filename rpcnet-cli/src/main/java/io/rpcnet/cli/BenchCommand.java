package io.rpcnet.cli;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.rpcnet.cli.connection.Frame;
import io.rpcnet.cli.json.Json;

/**
 * Calls a method at a steady rate, whether answers come or not, and measures from when a
 * call was due. A client that waits for answers would send less to a slow node, and make
 * it look fast.
 */
final class BenchCommand {

	private static final int RATE = 100;

	private static final int SECONDS = 10;

	/** More than this is worth a remark. */
	private static final long LATE = TimeUnit.MILLISECONDS.toNanos(50);

	private final Session session;

	private final int rate;

	private final long calls;

	BenchCommand(Session session) {
		this.session = session;
		this.rate = session.line().number("--rate", RATE);
		this.calls = (long) this.rate * session.line().number("--seconds", SECONDS);
	}

	/**
	 * Measure a method.
	 * @return whether all calls succeeded
	 */
	boolean run() {
		List<String> words = this.session.line().words();
		if (words.isEmpty()) {
			throw new MisuseException("'bench' needs a method in the form contract.method");
		}
		try (Callee callee = Callee.find(this.session, words.get(0))) {
			check(callee.method());
			byte[] data = Payload.of(callee.method(), words.subList(1, words.size()), this.session);
			Measurement measurement = new Measurement();
			long late = send(callee, data, measurement);
			measurement.await(callee.node().timeout());
			print(measurement.result().with("calls", this.calls), late);
			return measurement.result().at("succeeded").number() == this.calls;
		}
	}

	private void check(Method method) {
		if (method.isStream()) {
			throw new MisuseException("'bench' measures only methods with a single response, not streams");
		}
		if (!method.idempotent() && !this.session.line().has("--yes")) {
			throw new MisuseException("%s is not declared idempotent; to call it %d times, add --yes"
				.formatted(method.route(), this.calls));
		}
	}

	/** Return how many nanoseconds calls were late at most. */
	private long send(Callee callee, byte[] data, Measurement measurement) {
		byte[] metadata = callee.metadata(callee.node().timeout());
		long start = System.nanoTime();
		long late = 0;
		for (long i = 0; i < this.calls; i++) {
			long due = start + i * TimeUnit.SECONDS.toNanos(1) / this.rate;
			for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
				LockSupport.parkNanos(left);
			}
			late = Math.max(late, System.nanoTime() - due);
			callee.node().connection().call(Frame.REQUEST_RESPONSE, 0, metadata, data, measurement.begin(due));
		}
		return late;
	}

	private void print(Json result, long late) {
		Terminal terminal = this.session.terminal();
		if (this.session.json()) {
			terminal.print(result, true);
		}
		else {
			terminal.print("%s of %d calls succeeded".formatted(result.at("succeeded").text(), this.calls));
			result.at("failed")
				.fields()
				.forEach((status, count) -> terminal.print("%s failed: %s".formatted(count, status)));
			StringBuilder times = new StringBuilder();
			result.at("millis").fields().forEach((name, time) -> times.append("  %s %s ms".formatted(name, time)));
			terminal.print(times.toString().strip());
		}
		if (late > LATE) {
			terminal.say("! This machine sent calls up to %d ms late, which adds to the latencies. Try a lower --rate."
				.formatted(TimeUnit.NANOSECONDS.toMillis(late)));
		}
	}

}
