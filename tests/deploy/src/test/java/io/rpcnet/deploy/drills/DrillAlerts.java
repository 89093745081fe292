package io.rpcnet.deploy.drills;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.deploy.support.Programs;

import static org.awaitility.Awaitility.await;

/**
 * A Prometheus that scrapes a {@link DrillCluster} with the shipped alerts.
 */
final class DrillAlerts implements AutoCloseable {

	private static final Pattern DURATION = Pattern.compile("(?<=\\[|for: |interval: )(\\d+)([smh])\\b");

	private final Process process;

	private final String address;

	/**
	 * Start Prometheus.
	 * @param speed the factor by which all durations are shortened
	 */
	DrillAlerts(DrillCluster cluster, int speed) throws IOException {
		Programs.require("prometheus");
		this.address = cluster.addresses(List.of("prometheus"), "web");
		Files.writeString(cluster.directory.resolve("alerts.yml"),
				shorten(Files.readString(Path.of("../../deploy/prometheus/alerts.yml")), speed));
		Path configuration = Files.writeString(cluster.directory.resolve("prometheus.yml"),
				shorten("""
						global: { scrape_interval: 15s }
						rule_files: [ alerts.yml ]
						scrape_configs: [ { job_name: rpcnet_workers, metrics_path: /actuator/prometheus, static_configs: [ { targets: [ '%s' ] } ] } ]
						"""
					.formatted(cluster.addresses(cluster.labels(), "web").replace(",", "','")), speed));
		this.process = new ProcessBuilder("prometheus", "--config.file=" + configuration,
				"--storage.tsdb.path=" + cluster.directory.resolve("data"), "--web.listen-address=" + this.address)
			.redirectErrorStream(true)
			.redirectOutput(cluster.directory.resolve("prometheus.log").toFile())
			.start();
		await().atMost(Duration.ofMinutes(2))
			.ignoreExceptions()
			.until(() -> query("up == 1").size() == cluster.labels().size());
	}

	private static String shorten(String text, int speed) {
		return DURATION.matcher(text)
			.replaceAll((found) -> Duration.parse("PT" + found.group()).toSeconds() / speed + "s");
	}

	/** Return the firing alerts, each as its severity, name and contract. */
	List<String> firing() throws IOException {
		return query("ALERTS{alertstate='firing'}").valueStream()
			.map((series) -> series.path("metric"))
			.map((labels) -> String
				.join(" ", labels.path("severity").asString(), labels.path("alertname").asString(),
						labels.path("service").asString(""))
				.strip())
			.toList();
	}

	private JsonNode query(String expression) throws IOException {
		try (InputStream result = URI
			.create("http://%s/api/v1/query?query=%s".formatted(this.address,
					URLEncoder.encode(expression, StandardCharsets.UTF_8)))
			.toURL()
			.openStream()) {
			return JsonMapper.shared().readTree(result).at("/data/result");
		}
	}

	@Override
	public void close() {
		this.process.destroyForcibly().onExit().join();
	}

}
