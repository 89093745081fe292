package io.rpcnet.deploy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.rpcnet.deploy.support.FreePorts;
import io.rpcnet.deploy.support.Programs;
import io.rpcnet.deploy.support.Script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Asks a real Prometheus that has the counters of a day for the size of nodes. Needs
 * {@code prometheus} and {@code promtool} on the PATH:
 * {@code ./mvnw -Pprometheus verify}.
 */
@Tag("prometheus")
class SizeOfADayIT {

	private static final int SCRAPE = 15;

	@TempDir
	private Path directory;

	@Test
	void nodesAreJudgedByTheHourInWhichTheyAreBusy() throws Exception {
		Programs.require("prometheus", "promtool", "curl");
		Path counters = Files.writeString(this.directory.resolve("counters.txt"),
				"# TYPE process_cpu_time_ns counter\n%s%s%s# EOF\n".formatted(counters("idle", 0.5),
						counters("rpcnet_workers", 0.7), counters("busy", 0.9)));
		Path data = this.directory.resolve("data");
		Process imported = start("promtool", "tsdb", "create-blocks-from", "openmetrics", counters.toString(),
				data.toString());
		assertThat(imported.waitFor()).as("promtool: %s", log()).isZero();
		String address = "127.0.0.1:" + FreePorts.next();
		Path configuration = Files.writeString(this.directory.resolve("prometheus.yml"), "");
		Process prometheus = start("prometheus", "--config.file=" + configuration, "--storage.tsdb.path=" + data,
				"--web.listen-address=" + address);
		try {
			await().atMost(Duration.ofMinutes(1))
				.untilAsserted(() -> assertThat(recommendation(address)).startsWith("rpcnet_workers: 2 nodes, ")
					.contains("mean 0.12 (12 %), P99 0.70 (70 %)")
					.endsWith("keep: P99 is between 60 % and 80 %\n"));
			assertThat(recommendation(address, "--job=idle")).contains("\nsmaller: ", "with 0.72 CPUs");
			assertThat(recommendation(address, "--job=busy")).contains("\nlarger: ", "with 1.29 CPUs");
		}
		finally {
			prometheus.destroy();
			assertThat(prometheus.waitFor(1, TimeUnit.MINUTES)).isTrue();
		}
	}

	// As in the runbook
	private static String recommendation(String address, String... options) throws Exception {
		String command = Script.ofGuide("runbooks.sh", "size")
			.strip()
			.replace("--cpus=2", "--cpus=1")
			.replace("prometheus:9090", address);
		return Script
			.run(Map.of("PATH", Script.DIRECTORY + ":" + System.getenv("PATH")), "/bin/sh", "-c",
					command + " " + String.join(" ", options))
			.out();
	}

	/** Two nodes that use a tenth of a CPU for 24 hours, and more for one. */
	private static String counters(String job, double busy) {
		StringBuilder text = new StringBuilder();
		long end = Instant.now().getEpochSecond();
		for (String node : new String[] { "worker-1:9090", "worker-2:9090" }) {
			long nanos = 0;
			for (long ago = Duration.ofHours(25).toSeconds(); ago >= 0; ago -= SCRAPE) {
				nanos += (long) (SCRAPE * 1e9 * ((ago / 3600 == 12) ? busy : 0.1));
				text.append("process_cpu_time_ns_total{job=\"%s\",instance=\"%s\"} %d %d%n".formatted(job, node, nanos,
						end - ago));
			}
		}
		return text.toString();
	}

	private Process start(String... command) throws Exception {
		return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log().toFile()).start();
	}

	private Path log() {
		return this.directory.resolve("log");
	}

}
