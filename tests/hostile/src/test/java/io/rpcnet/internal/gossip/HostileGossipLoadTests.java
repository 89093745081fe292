package io.rpcnet.internal.gossip;

import java.nio.file.Path;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The attacks of {@link HostileGossipTests} at full load. Run by {@code ./mvnw verify
 * -Phostile}, and shorter with {@code -Dhostile.times=20}.
 */
@Tag("hostile")
class HostileGossipLoadTests {

	private static final int TIMES = Integer.getInteger("hostile.times", 100);

	@TempDir
	private static Path directory;

	private static GossipVictim victim;

	@BeforeAll
	static void start() throws Exception {
		victim = GossipVictim.start(directory);
		// The first run is slow, and loads classes that stay
		for (GossipAttack attack : GossipAttack.values()) {
			HostileGossipTests.harm(victim, attack, 2);
		}
	}

	@AfterAll
	static void stop() {
		victim.close();
	}

	@ParameterizedTest
	@EnumSource
	void noCallFailsAndNoMemberIsLost(GossipAttack attack) throws Exception {
		int lost = victim.lost();
		HostileGossipTests.harm(victim, attack, TIMES).latency().report("gossip " + attack, victim.process());
		victim.awaitSuspicion();
		victim.assertCompanyIsWhole(lost);
	}

}
