package io.rpcnet.internal.gossip;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

import reactor.core.Disposable;
import reactor.core.scheduler.Scheduler;

/**
 * Measures time by what this node gets done. A round takes half a second, and begins only
 * when the previous one has ended, so a node that is busy or was suspended gives others
 * more time to respond.
 * <p>
 * Rounds also follow Lifeguard's local health multiplier. A round in which a response
 * arrives after its probe has failed doubles the multiplier, and any other round lowers
 * it by one. Probes, timeouts and suspicions all follow it, so an overloaded cluster
 * sends less and suspects less until it has recovered. A probe without any response does
 * not count, because a network partition would then slow down its own detection. Nor do
 * repeated late responses of one member, which {@link LivenessTracker} filters out.
 * Thread-safe.
 *
 * @see "A. Dadgar, J. Phillips, J. Currey, Lifeguard: Local Health Awareness for More
 * Accurate Failure Detection, 2018, section IV.A"
 */
final class Rounds {

	/** The length of a round on a healthy node. */
	static final Duration LENGTH = Duration.ofMillis(500);

	/** The limit of the multiplier, as in memberlist. */
	static final int MAX_MULTIPLIER = 8;

	private final Scheduler engine;

	private final List<Appointment> appointments = new ArrayList<>();

	private volatile long current;

	private volatile int multiplier = 1;

	/** Whether a late response has arrived in this round. */
	private volatile boolean late;

	/**
	 * Create the first round.
	 * @param engine runs the tasks that are due
	 */
	Rounds(Scheduler engine) {
		this.engine = engine;
	}

	/**
	 * Return the number of rounds that a time takes on a healthy node.
	 */
	static long in(long time, TimeUnit unit) {
		return unit.toMillis(time) / LENGTH.toMillis();
	}

	/**
	 * Start to count, until the thread of the engine ends.
	 */
	void start() {
		unlessClosed(() -> this.engine.schedule(() -> {
			next();
			start();
		}, stretch(LENGTH.toMillis()), TimeUnit.MILLISECONDS));
	}

	/**
	 * Record that a member has responded after its probe had failed.
	 */
	void recordLateResponse() {
		this.late = true;
	}

	/**
	 * Return a time, multiplied as the rounds are.
	 */
	long stretch(long time) {
		return time * this.multiplier;
	}

	static void unlessClosed(Runnable step) {
		try {
			step.run();
		}
		catch (RejectedExecutionException ex) {
			// Membership has ended, and with it the thread
		}
	}

	/**
	 * Begin the next round, and run what is due.
	 */
	void next() {
		List<Appointment> due = new ArrayList<>();
		synchronized (this) {
			this.current++;
			this.multiplier = this.late ? Math.min(MAX_MULTIPLIER, 2 * this.multiplier)
					: Math.max(1, this.multiplier - 1);
			this.late = false;
			this.appointments.removeIf((appointment) -> appointment.round <= this.current && due.add(appointment));
		}
		due.forEach((appointment) -> unlessClosed(() -> this.engine.schedule(appointment.task)));
	}

	/**
	 * Return the number of the current round.
	 */
	long current() {
		return this.current;
	}

	/**
	 * Run a task after a number of rounds.
	 * @param rounds the number of rounds, at least 1
	 * @return cancels the task
	 */
	synchronized Disposable after(long rounds, Runnable task) {
		Appointment appointment = new Appointment(this.current + rounds, task);
		this.appointments.add(appointment);
		return () -> cancel(appointment);
	}

	/**
	 * Run a task in each following round.
	 */
	void repeat(Runnable task) {
		after(1, () -> {
			repeat(task);
			task.run();
		});
	}

	private synchronized void cancel(Appointment appointment) {
		// By identity, because a task may be due twice in one round
		this.appointments.removeIf((other) -> other == appointment);
	}

	/**
	 * A task, and the round in which it is due.
	 */
	private record Appointment(long round, Runnable task) {

	}

}
