package io.rpcnet.transport;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.connection.Victim;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that attacks harm no other client, and leak no resources.
 */
@Tag("slow")
class HostileTests {

	private static final Logger logger = LoggerFactory.getLogger(HostileTests.class);

	private static final int TIMES = 2;

	@TempDir
	private static Path directory;

	private static Victim victim;

	@BeforeAll
	static void start() throws IOException {
		victim = Victim.start(directory);
	}

	@AfterAll
	static void stop() {
		victim.close();
	}

	@ParameterizedTest
	@EnumSource(mode = EnumSource.Mode.EXCLUDE, names = { "SLOW_HANDSHAKES", "SLOW_SETUPS", "HALF_OPEN_CONNECTIONS" })
	void nobodyIsHarmedAndNothingLeft(Attack attack) throws Exception {
		assertHarmless(victim, attack, TIMES);
	}

	// One test for these attacks, so that their timeouts pass at the same time
	@Test
	void peersThatTimeOutHarmNobodyAndLeaveNothing() throws Exception {
		List<Attack> attacks = List.of(Attack.SLOW_HANDSHAKES, Attack.SLOW_SETUPS, Attack.HALF_OPEN_CONNECTIONS);
		Harm.of(victim, () -> Concurrently.forEach(attacks, (attack) -> attack.run(victim, TIMES)));
	}

	@Test
	void rejectionsAreLoggedOnceInAWhile() throws Exception {
		int before = victim.read().lines();
		Attack.FRAMES_TOO_LONG.run(victim, 50);
		assertThat(victim.read().lines() - before).isLessThanOrEqualTo(2);
	}

	static Latency assertHarmless(Victim victim, Attack attack, int times) throws Exception {
		logger.info("{}, {} times", attack, times);
		return Harm.of(victim, () -> attack.run(victim, times));
	}

}
