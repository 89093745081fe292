package io.rpcnet.deploy.demo;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the metrics and endpoints that the guide, the dashboard, the rules and the
 * manifests name against running nodes.
 */
final class PublishedNames {

	private static final Path MANUAL = Path.of("../../src-docs/src/docs/asciidoc");

	private static final Path REFERENCE = MANUAL.resolve("observability-reference.adoc");

	private static final Path DEPLOY = Path.of("../../deploy");

	/** Omits {@code rpc_service}, which is a log field. */
	private static final Pattern METER = Pattern
		.compile("\\b(?!rpc_service`)(?:rpc|cluster|process|jvm)_[a-z_]+(?<!_per_second)(?=[\\s{\\[`)]|\\\\)");

	/** A row of the guide's metric tables. Captures the Prometheus name and the tags. */
	private static final Pattern ROW = Pattern
		.compile("\\| `[a-z.]+` \\+\\n`((?:rpc|cluster)_[a-z_]+)`\\n(?:.+\\n)+?Tags: (.+)");

	private static final Pattern CODE = Pattern.compile("`([a-z]+)`");

	private static final Pattern LABEL = Pattern.compile("([a-z_]+)=\"");

	private static final Pattern ENDPOINT = Pattern.compile("/actuator((?:/[A-Za-z]+)+)");

	/** These appear with the first retry, loss or failover, which the demo may lack. */
	private static final Set<String> OCCASIONAL = Set.of("rpc_retries_total", "rpc_fallbacks_total",
			"rpc_oneway_dropped_total", "rpc_overflow_total");

	private final HttpClient http = HttpClient.newHttpClient();

	private final String meters;

	/**
	 * Read the meters of nodes.
	 * @param actuators where they are
	 */
	PublishedNames(List<String> actuators) throws Exception {
		StringBuilder scraped = new StringBuilder();
		for (String actuator : actuators) {
			scraped.append(send("GET", actuator + "/prometheus").body());
		}
		this.meters = scraped.toString();
	}

	void assertMetersAreThere() throws IOException {
		for (Path file : List.of(DEPLOY.resolve("grafana/rpcnet.json"), DEPLOY.resolve("prometheus/rules.yml"),
				DEPLOY.resolve("prometheus/alerts.yml"), DEPLOY.resolve("kubernetes/components/adapter/values.yaml"),
				DEPLOY.resolve("kubernetes/components/keda/scaled-object.yaml"), MANUAL.resolve("metrics.adoc"),
				REFERENCE)) {
			assertThat(METER.matcher(Files.readString(file)).results().map(MatchResult::group).distinct())
				.as(file.toString())
				.isNotEmpty()
				.allMatch(this::isMeterThere);
		}
	}

	private boolean isMeterThere(String meter) {
		return this.meters.contains(meter) || OCCASIONAL.contains(meter);
	}

	void assertTagsAreThoseOfTheManual() throws IOException {
		assertThat(ROW.matcher(Files.readString(REFERENCE)).results()).hasSize(28)
			.filteredOn((row) -> !OCCASIONAL.contains(row.group(1)) || this.meters.contains(row.group(1)))
			.allSatisfy((row) -> assertThat(tags(row.group(1))).as(row.group(1)).isEqualTo(words(CODE, row.group(2))));
	}

	private Set<String> tags(String meter) {
		Set<String> tags = this.meters.lines()
			.filter((line) -> line.matches(meter + "(_count)?\\{.*"))
			.flatMap((line) -> words(LABEL, line).stream())
			.collect(Collectors.toCollection(TreeSet::new));
		return tags;
	}

	private static Set<String> words(Pattern pattern, String text) {
		return pattern.matcher(text)
			.results()
			.map((found) -> found.group(1))
			.collect(Collectors.toCollection(TreeSet::new));
	}

	/**
	 * Ask for each endpoint, or have it do what it is for.
	 * @param actuator where the node is, which drains and resumes
	 */
	void assertEndpointsAreThere(String actuator) throws Exception {
		Set<String> paths = new TreeSet<>();
		try (Stream<Path> files = Stream.of(MANUAL, DEPLOY).flatMap(PublishedNames::files)) {
			for (Path file : files.toList()) {
				paths.addAll(words(ENDPOINT, Files.readString(file)));
			}
		}
		assertThat(paths).contains("/health/readiness", "/prometheus", "/rpcnet/drain", "/rpcnet/resume");
		// The samples run without Spring Cloud
		paths.remove("/refresh");
		for (String path : paths) {
			assertThat(isThere(actuator + path)).as(path).isTrue();
		}
	}

	// What can be asked for, what can be done, and what can be set
	private boolean isThere(String uri) throws Exception {
		return send("GET", uri).statusCode() / 100 != 4 || send("POST", uri).statusCode() != 404
				|| send("POST", uri, "Content-Type", "application/json").statusCode() != 404;
	}

	private static Stream<Path> files(Path folder) {
		try {
			return Files.walk(folder).filter((file) -> Files.isRegularFile(file) && !file.toString().endsWith(".png"));
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private HttpResponse<String> send(String method, String uri, String... headers)
			throws IOException, InterruptedException {
		HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(uri)).method(method, BodyPublishers.noBody());
		if (headers.length > 0) {
			request.headers(headers);
		}
		return this.http.send(request.build(), BodyHandlers.ofString());
	}

}
