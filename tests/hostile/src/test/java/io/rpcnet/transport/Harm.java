package io.rpcnet.transport;

import java.time.Duration;

import org.awaitility.Awaitility;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.connection.Victim;
import io.rpcnet.transport.VictimApplication.Reading;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Fails a test if an attack harms other clients, or leaks resources of the server.
 */
public final class Harm {

	private static final Logger logger = LoggerFactory.getLogger(Harm.class);

	private Harm() {
	}

	/**
	 * Run an attack. Fails if a client that is connected all the time loses a call, or if
	 * the server does not free all resources.
	 * @param victim the server
	 * @param attack the attack
	 * @return the latency of that client's calls
	 * @throws Exception if the attack fails
	 */
	public static Latency of(Victim victim, Executable attack) throws Exception {
		Reading before = victim.read();
		Bystander bystander = new Bystander(victim);
		long start = System.nanoTime();
		try (bystander) {
			attack.execute();
		}
		logger.info("{} ms, {} calls beside it, the slowest {} ms",
				Duration.ofNanos(System.nanoTime() - start).toMillis(), bystander.calls(),
				bystander.slowest().toMillis());
		assertThat(bystander.lost()).isEmpty();
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			// Each reading pauses the server
			.pollInterval(Duration.ofMillis(300))
			.pollDelay(Duration.ZERO)
			.untilAsserted(() -> assertNothingIsLeft(before, victim.read()));
		return new Latency(bystander.calls(), bystander.slowest());
	}

	private static void assertNothingIsLeft(Reading before, Reading after) {
		assertThat(after.files()).as("files").isLessThanOrEqualTo(before.files());
		assertThat(after.direct()).as("direct memory").isLessThanOrEqualTo(before.direct() + 64 * 1024);
		assertThat(after.heap()).as("heap").isLessThanOrEqualTo(before.heap() + 3 * 1024 * 1024);
		assertThat(after.handlers()).as("handlers at work").isZero();
		assertThat(after.leaks()).as("leaks").isZero();
		assertThat(after.lines() - before.lines()).as("lines of log").isLessThanOrEqualTo(12);
	}

	/**
	 * An attack.
	 */
	public interface Executable {

		/**
		 * Run the attack.
		 * @throws Exception if the attack fails
		 */
		void execute() throws Exception;

	}

}
