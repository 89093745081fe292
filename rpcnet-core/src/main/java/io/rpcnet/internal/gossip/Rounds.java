package io.rpcnet.internal.gossip;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

import reactor.core.Disposable;
import reactor.core.scheduler.Scheduler;

/**
 * Measures time by what this node gets done. A round ends when both threads of membership
 * have run: the one that reads messages and the one that handles them. The next one takes
 * at least half a second. So a node that is busy or was suspended gives others more time
 * to respond. Thread-safe.
 */
final class Rounds {

	/** The time between the end of a round and the end of the next one, at least. */
	static final Duration LENGTH = Duration.ofMillis(500);

	private final Scheduler engine;

	private final List<Appointment> appointments = new ArrayList<>();

	private volatile long current;

	/**
	 * Create the first round.
	 * @param engine runs the tasks that are due
	 */
	Rounds(Scheduler engine) {
		this.engine = engine;
	}

	/**
	 * Start to count, until one of both threads ends.
	 * @param reader the thread that reads messages
	 */
	void start(Scheduler reader) {
		unlessClosed(() -> reader.schedule(() -> pass(reader), LENGTH.toMillis(), TimeUnit.MILLISECONDS));
	}

	private void pass(Scheduler reader) {
		unlessClosed(() -> this.engine.schedule(() -> unlessClosed(() -> {
			next();
			start(reader);
		})));
	}

	private static void unlessClosed(Runnable step) {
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
		synchronized (this.appointments) {
			this.current++;
			this.appointments.removeIf((appointment) -> appointment.round <= this.current && due.add(appointment));
		}
		due.forEach((appointment) -> this.engine.schedule(appointment.task));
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
	Disposable after(long rounds, Runnable task) {
		synchronized (this.appointments) {
			Appointment appointment = new Appointment(this.current + rounds, task);
			this.appointments.add(appointment);
			return () -> cancel(appointment);
		}
	}

	private void cancel(Appointment appointment) {
		synchronized (this.appointments) {
			this.appointments.remove(appointment);
		}
	}

	/**
	 * A task, and the round in which it is due. Not a record, because equal ones differ.
	 */
	private static final class Appointment {

		private final long round;

		private final Runnable task;

		private Appointment(long round, Runnable task) {
			this.round = round;
			this.task = task;
		}

	}

}
