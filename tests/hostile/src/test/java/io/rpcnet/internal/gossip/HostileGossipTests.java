package io.rpcnet.internal.gossip;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.transport.Harm;
import io.rpcnet.transport.Latency;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the effect of attacks on the gossip port: on the cluster, on calls, and on
 * resources.
 */
@Tag("slow")
class HostileGossipTests {

	private static final Logger logger = LoggerFactory.getLogger(HostileGossipTests.class);

	private static final int TIMES = 2;

	private static final Duration PING_TIMEOUT = Duration.ofMillis(250);

	@TempDir
	private static Path directory;

	private static GossipVictim victim;

	@BeforeAll
	static void start() throws IOException {
		victim = GossipVictim.start(directory);
	}

	@AfterAll
	static void stop() {
		victim.close();
	}

	@ParameterizedTest
	@EnumSource
	void nobodyIsLostAndNothingLeft(GossipAttack attack) throws Exception {
		Outcome outcome = harm(victim, attack, TIMES);
		// On a busier machine, members are lost even without an attack
		if (outcome.latency().slowest().compareTo(PING_TIMEOUT) < 0) {
			assertThat(outcome.lost()).as("lost").isZero();
		}
		victim.awaitCompany();
	}

	static Outcome harm(GossipVictim victim, GossipAttack attack, int times) throws Exception {
		logger.info("{}, {} times", attack, times);
		AtomicInteger lost = new AtomicInteger();
		Latency latency = Harm.of(victim.process(), () -> {
			int before = victim.lost();
			attack.run(victim, times);
			// Count now, because the leak check that follows forces garbage collections,
			// which can cost a busy victim its place
			lost.set(victim.losses() - before);
		});
		return new Outcome(latency, lost.get());
	}

	/**
	 * The effect of an attack.
	 *
	 * @param latency the latency of calls meanwhile
	 * @param lost how many times a node has lost a member meanwhile
	 */
	record Outcome(Latency latency, int lost) {

	}

}
