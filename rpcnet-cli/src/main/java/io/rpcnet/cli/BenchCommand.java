package io.rpcnet.cli;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.rpcnet.internal.cli.call.Callee;
import io.rpcnet.internal.cli.call.Method;
import io.rpcnet.internal.cli.call.Payload;
import io.rpcnet.internal.cli.connection.Address;
import io.rpcnet.internal.cli.connection.CallFailedException;
import io.rpcnet.internal.cli.connection.Frame;
import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.report.Measurement;
import io.rpcnet.internal.cli.session.Session;
import io.rpcnet.internal.cli.terminal.ShutdownGuard;
import io.rpcnet.internal.cli.terminal.Terminal;
import io.rpcnet.internal.cli.terminal.UsageException;

/**
 * Calls a method at a fixed rate without waiting for responses, and measures each latency
 * from the time when the call was due. This avoids coordinated omission: a client that
 * waits sends fewer calls to a slow node, which makes the node look fast.
 */
final class BenchCommand {

	private static final int RATE = 100;

	private static final Duration DURATION = Duration.ofSeconds(10);

	/** How long an interrupted benchmark waits for in-flight calls. */
	private static final Duration GRACE = Duration.ofSeconds(1);

	/** Calls that are sent later than this cause a warning. */
	private static final long LATE = TimeUnit.MILLISECONDS.toNanos(50);

	private final Session session;

	private final int rate;

	private final long calls;

	private final Measurement measurement = new Measurement();

	/** The current callee last. The others stay open for their in-flight calls. */
	private final List<Callee> callees = new ArrayList<>();

	/** Whether a draining node may be replaced. */
	private boolean replaceable;

	private long sent;

	private long maxDelay;

	BenchCommand(Session session) {
		this.session = session;
		this.rate = session.line().number("--rate", RATE);
		this.calls = Math.max(1, this.rate * session.line().duration("--duration", DURATION).toMillis() / 1000);
		this.replaceable = !session.line().has("--node");
	}

	/**
	 * Measure a method.
	 * @return whether all calls were sent and succeeded
	 */
	@SuppressWarnings("try")
	boolean run() {
		List<String> words = this.session.line().words();
		Callee callee = Callee.find(this.session);
		this.callees.add(callee);
		try {
			check(callee.method());
			byte[] data = Payload.of(callee.method(), words.subList(1, words.size()), this.session);
			try (ShutdownGuard guard = new ShutdownGuard()) {
				send(callee, data);
				return report(callee.node().timeout());
			}
		}
		finally {
			this.callees.forEach(Callee::close);
		}
	}

	private void check(Method method) {
		if (method.isStream()) {
			throw new UsageException("'bench' measures only methods with a single response, not streams");
		}
		if (!method.idempotent() && !this.session.line().has("--yes")) {
			throw new UsageException("%s is not declared idempotent; to call it %d times, add --yes"
				.formatted(method.route(), this.calls));
		}
	}

	private void send(Callee first, byte[] data) {
		Callee callee = first;
		byte[] metadata = callee.metadata(callee.node().timeout());
		long start = System.nanoTime();
		for (; this.sent < this.calls; this.sent++) {
			long due = start + (long) (this.sent * 1e9 / this.rate);
			if (!waitUntil(due)) {
				return;
			}
			if (this.replaceable && callee.isDraining()) {
				callee = replace(callee);
			}
			this.maxDelay = Math.max(this.maxDelay, System.nanoTime() - due);
			callee.node().connection().call(Frame.REQUEST_RESPONSE, 0, metadata, data, this.measurement.begin(due));
		}
	}

	/** Return false if the thread is interrupted. */
	private static boolean waitUntil(long due) {
		while (!Thread.currentThread().isInterrupted()) {
			long left = due - System.nanoTime();
			if (left <= 0) {
				return true;
			}
			LockSupport.parkNanos(left);
		}
		return false;
	}

	private Callee replace(Callee draining) {
		Address address = draining.node().connection().address();
		try {
			Callee next = Callee.find(this.session.target(), draining.method().route(), draining.method().version());
			this.callees.add(next);
			this.session.terminal()
				.warn("%s is draining, so the remaining calls go to %s.", address, next.node().connection().address());
			return next;
		}
		catch (CallFailedException | UsageException ex) {
			this.session.terminal().warn("%s", String.valueOf(ex.getMessage()));
			this.replaceable = false;
			return draining;
		}
	}

	private boolean report(Duration timeout) {
		boolean interrupted = Thread.interrupted();
		Json result = this.measurement.await(interrupted ? GRACE : timeout).with("calls", this.sent);
		interrupted |= Thread.currentThread().isInterrupted();
		try {
			print(interrupted ? result.with("interrupted", Json.of(true)) : result);
		}
		catch (Terminal.ClosedException ex) {
			// The exit status still reports the outcome
		}
		CallFailedException failure = this.measurement.firstFailure();
		if (failure != null) {
			this.session.terminal().warn("First error: %s", String.valueOf(failure.getMessage()));
		}
		if (interrupted) {
			this.session.terminal().warn("Interrupted after %d of %d calls.", this.sent, this.calls);
			Thread.currentThread().interrupt();
		}
		return result.number("succeeded") == this.calls;
	}

	private void print(Json result) {
		Terminal terminal = this.session.terminal();
		if (this.session.json()) {
			terminal.print(result, true);
		}
		else {
			terminal.print("%s of %d calls succeeded".formatted(result.text("succeeded"), this.sent));
			result.at("failed")
				.fields()
				.forEach((status, count) -> terminal.print("%s failed: %s".formatted(count, status)));
			if (result.number("succeeded") > 0) {
				StringBuilder times = new StringBuilder();
				result.at("millis").fields().forEach((name, time) -> times.append("  %s %s ms".formatted(name, time)));
				terminal.print(times.toString().strip());
			}
		}
		if (this.maxDelay > LATE) {
			terminal.warn("This machine sent calls up to %d ms late, which adds to the latencies. Try a lower --rate.",
					TimeUnit.NANOSECONDS.toMillis(this.maxDelay));
		}
	}

}
