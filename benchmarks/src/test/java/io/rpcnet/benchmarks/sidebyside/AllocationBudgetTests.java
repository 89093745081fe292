package io.rpcnet.benchmarks.sidebyside;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.rpcnet.benchmarks.harness.Certificates;
import io.rpcnet.benchmarks.harness.Entrant;
import io.rpcnet.benchmarks.harness.Measurement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Tests that calls do not allocate more than they did when the table below was measured.
 * Unlike CPU time, allocation can be reproduced on a busy machine. The test prints its
 * results: lower a value when you save bytes, and raise one only in a commit that says
 * why.
 */
@Tag("slow")
class AllocationBudgetTests {

	// The same code allocates up to 6% more on a slow or busy machine
	private static final double TOLERANCE = 1.08;

	// Escape analysis in C2 depends on the order in which methods happen to be compiled
	private static final List<String> OPTIONS = List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
			"-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote", "--enable-native-access=ALL-UNNAMED",
			// The first call waits for the connection, which is slow on a busy machine
			"-Drpcnet.client.timeout=30s");

	private static final Duration FIRST_ROUND = Duration.ofMillis(500);

	private static final int MAX_ROUNDS = 30;

	private static Certificates certificates;

	@BeforeAll
	static void createCertificates(@TempDir Path directory) throws Exception {
		certificates = Certificates.make(directory);
	}

	@ParameterizedTest(name = "{0}, {1}")
	@CsvSource(delimiter = '|', textBlock = """
			# Bytes per call or item         | JDK 17            | JDK 25
			#                                |  client |  server |  client |  server
			rpcnet          | record:64      |    1249 |    1472 |    1293 |    1522
			rpcnet-adaptive | record:64      |    1249 |    1472 |    1293 |    1522
			rpcnet-blocking | record:64      |    1336 |    2039 |    1452 |    2853
			rpcnet-blocking | order:16       |    6940 |    7500 |    7100 |    8400
			rpcnet-blocking | orders-1k:1    | 5600000 | 6400000 | 5600000 | 6400000
			rpcnet          | stream:1       |    1204 |     145 |    1269 |     145
			rpcnet-all      | record:64      |    1422 |    2141 |    1529 |    2228
			rpcnet-relayed  | record:64      |   11430 |    2903 |   10810 |    2975
			rpcnet-async    | record:64      |    1266 |    2813 |    1311 |    2879
			rpcnet-async    | stream:1       |    1213 |    2160 |    1269 |    2160
			rpcnet-auto     | record:64      |    3730 |    2435 |    3812 |    2491
			rpcnet-auto     | stream:1       |    1769 |     175 |    1832 |     175
			rpcnet-auto     | timed-stream:1 |    1769 |     175 |    1832 |     175
			""")
	void callStaysWithinItsBudget(String contender, String shape, int client17, int server17, int client25,
			int server25) throws Exception {
		int jdk = Runtime.version().feature();
		assumeTrue(jdk == 17 || jdk == 25, "Only JDK 17 and 25 have budgets");
		Bytes budget = (jdk == 17) ? Bytes.budget(client17, server17) : Bytes.budget(client25, server25);
		Bytes measured = measure(Contender.of(contender), Shape.of(shape), budget);
		System.out.printf("JDK %d, %s, %s: %s%n", jdk, contender, shape, measured);
		assertThat(measured.client()).as("bytes of the client").isLessThanOrEqualTo(budget.client());
		assertThat(measured.server()).as("bytes of the server").isLessThanOrEqualTo(budget.server());
	}

	// Warm-up and timers only add bytes, so the first round within the budget decides.
	// They add most to a round with few calls, so later rounds are longer
	private static Bytes measure(Contender contender, Shape shape, Bytes budget) throws Exception {
		try (Pair pair = new Pair(Entrant.of(contender), Pinning.NONE, OPTIONS, certificates)) {
			Bytes lowest = new Bytes(Long.MAX_VALUE, Long.MAX_VALUE);
			for (int round = 0; round < MAX_ROUNDS && !lowest.isWithin(budget); round++) {
				lowest = lowest.min(pair.measure(shape, FIRST_ROUND.multipliedBy(1 + round / 2)));
			}
			return lowest;
		}
	}

	record Bytes(long client, long server) {

		static Bytes budget(int client, int server) {
			return new Bytes(Math.round(client * TOLERANCE), Math.round(server * TOLERANCE));
		}

		Bytes min(Measurement round) {
			return new Bytes(Math.min(this.client, Math.round(round.clientBytesPerCall())),
					Math.min(this.server, Math.round(round.serverBytesPerCall())));
		}

		boolean isWithin(Bytes budget) {
			return this.client <= budget.client && this.server <= budget.server;
		}

	}

}
