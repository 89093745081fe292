package io.rpcnet.transport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

import org.awaitility.Awaitility;

import io.rpcnet.internal.connection.Victim;

/**
 * The calls of a well-behaved client during an attack.
 *
 * @param calls their number
 * @param slowest the duration of the slowest
 */
public record Latency(int calls, Duration slowest) {

	/**
	 * For {@code benchmarks/stalls}, make as many calls without an attack, and append
	 * both results to its file. Does nothing in an ordinary test run.
	 * @param attack the name of the attack
	 * @param victim the server
	 * @throws IOException if the file cannot be written
	 */
	public void report(String attack, Victim victim) throws IOException {
		String file = System.getProperty("hostile.stalls");
		if (file == null) {
			return;
		}
		Bystander undisturbed = new Bystander(victim);
		try (undisturbed) {
			Awaitility.await()
				.atMost(Duration.ofMinutes(10))
				.pollInterval(Duration.ofMillis(10))
				.until(() -> undisturbed.calls() >= Math.max(1, this.calls));
		}
		String row = "%s\t%d\t%d\t%d\n".formatted(attack, this.calls, this.slowest.toNanos(),
				undisturbed.slowest().toNanos());
		Files.writeString(Path.of(file), row, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
	}

}
