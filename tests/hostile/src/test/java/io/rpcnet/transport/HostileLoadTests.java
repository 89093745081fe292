package io.rpcnet.transport;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.rpcnet.internal.connection.Victim;
import io.rpcnet.internal.frame.RawPeer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the attacks of {@link HostileTests} under full load with the buffers of
 * production, and ten thousand idle connections. Run it with
 * {@code ./mvnw verify -Phostile}. It needs 11,000 file descriptors per process.
 * {@code -Dhostile.times=20} makes it shorter.
 */
@Tag("hostile")
class HostileLoadTests {

	private static final int TIMES = Integer.getInteger("hostile.times", 100);

	private static final int CONNECTIONS = 10_000;

	@TempDir
	private static Path directory;

	private static Victim victim;

	@BeforeAll
	static void start() throws Exception {
		victim = Victim.startWithProductionBuffers(directory);
		// The first run is slow, and loads classes that stay in memory
		for (Attack attack : Attack.values()) {
			HostileTests.assertHarmless(victim, attack, 2);
		}
	}

	@AfterAll
	static void stop() {
		victim.close();
	}

	@ParameterizedTest
	@EnumSource
	void noCallFailsAndNothingLeaks(Attack attack) throws Exception {
		HostileTests.assertHarmless(victim, attack, TIMES).report("RPC " + attack, victim);
	}

	@Test
	void noCallFailsWithTenThousandIdleConnections() throws Exception {
		Harm.of(victim, this::connect).report("RPC TEN_THOUSAND_CONNECTIONS", victim);
	}

	private void connect() throws IOException {
		List<RawPeer> peers = new ArrayList<>();
		// One connection is the well-behaved client's
		for (int i = 1; i < CONNECTIONS; i++) {
			peers.add(victim.setUp());
		}
		assertThat(victim.files()).isGreaterThan(CONNECTIONS);
		for (RawPeer peer : peers) {
			peer.vanish();
		}
	}

}
