package io.rpcnet.internal.simulation;

import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.task.support.ExecutorServiceAdapter;

/**
 * Deterministic replacements for the clock, random numbers and threads, which ScaleCube
 * takes from static methods. {@link SimulationClassLoader} redirects calls to the method
 * of the same name here.
 */
public final class SimulatedJdk {

	private static final ListAppender<ILoggingEvent> errors = new ListAppender<>();

	private static final Logger logger = errorLogger();

	private SimulatedJdk() {
	}

	// Each member logs each join, which would take most of the time
	private static Logger errorLogger() {
		ch.qos.logback.classic.Logger logger = (ch.qos.logback.classic.Logger) LoggerFactory.getLogger("simulation");
		logger.setLevel(Level.ERROR);
		logger.addAppender(errors);
		errors.start();
		return logger;
	}

	/**
	 * Return the errors that were logged since the last call.
	 * @return their messages
	 */
	public static List<String> takeErrors() {
		List<String> messages = errors.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
		errors.list.clear();
		return messages;
	}

	public static Logger getLogger(Class<?> type) {
		return logger;
	}

	public static long nanoTime() {
		return VirtualTime.nanos();
	}

	public static void shuffle(List<?> list) {
		Collections.shuffle(list, VirtualTime.random());
	}

	public static UUID randomUUID() {
		return new UUID(VirtualTime.random().nextLong(), VirtualTime.random().nextLong());
	}

	public static int nextInt(ThreadLocalRandom replaced, int bound) {
		return VirtualTime.random().nextInt(bound);
	}

	public static long nextLong(ThreadLocalRandom replaced, long bound) {
		return VirtualTime.random().nextLong(bound);
	}

	public static ExecutorService newSingleThreadExecutor(ThreadFactory threads) {
		return new ExecutorServiceAdapter(VirtualTime.SCHEDULER::schedule) {

			@Override
			public void shutdown() {
				// Tasks end with their process
			}

		};
	}

}
