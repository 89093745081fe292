package io.rpcnet.deploy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.deploy.support.CountingClient;
import io.rpcnet.deploy.support.Document;
import io.rpcnet.deploy.support.Programs;
import io.rpcnet.deploy.support.SampleJars;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;
import io.rpcnet.deploy.support.SteadyHttpCalls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Starts the services of both files in {@code deploy/compose} as processes, each with its
 * command and environment and an address of its own on this machine, and the balancer
 * before the directors. Run by root, nodes have the user of their image, as in a
 * container; run by anybody else, they have that user. Needs {@code haproxy} and
 * {@code curl}: {@code ./mvnw -Pcompose verify}.
 */
@Tag("compose")
class ComposeIT {

	private static final Path DEPLOY = Path.of("../../deploy").toAbsolutePath().normalize();

	private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	/** The time for six JVMs to start at once on a busy machine. */
	private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(10);

	private static final String IMAGE_USER = "10001";

	private static final Pattern ANALYSIS = Pattern
		.compile("rpc_streams_live\\{[^}]*service=\"text\\.Analyzer\"[^}]*} 1\\.0");

	@TempDir
	private static Path directory;

	private static final Map<String, Map<String, Object>> services = new LinkedHashMap<>();

	private static final Map<String, String> addresses = new LinkedHashMap<>();

	private static final Map<String, Process> processes = new LinkedHashMap<>();

	private static NameServer names;

	private static Path issuerKey;

	private static boolean root;

	@BeforeAll
	static void start() throws Exception {
		Programs.require("haproxy", "curl");
		root = userId().equals("0");
		// JUnit keeps other users out, and nodes are one
		Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
		services("docker-compose.yml").forEach((name, service) -> services.put(name, map(service)));
		// A network for these processes alone
		String network = "127.%d.%d.".formatted(1 + ProcessHandle.current().pid() % 250,
				1 + ProcessHandle.current().pid() / 250 % 250);
		services.keySet().forEach((name) -> addresses.put(name, network + (addresses.size() + 1)));
		Files.writeString(directory.resolve("hosts"),
				addresses.entrySet()
					.stream()
					.map((host) -> host.getValue() + " " + host.getKey() + "\n")
					.collect(Collectors.joining("",
							"127.0.0.1 localhost " + InetAddress.getLocalHost().getHostName() + "\n", "")));
		makeCertificates();
		issuerKey = SteadyHttpCalls.createIssuer(directory);
		Files.copy(directory.resolve("authority/ca.crt"), directory.resolve("ca.crt"));
		for (String sample : List.of("director", "worker")) {
			Files.copy(SampleJars.of(sample), directory.resolve(sample + ".jar"));
		}
		// The user of the image may not be allowed to read the repository
		Files.copy(DEPLOY.resolve("image/jvm.options"), directory.resolve("jvm.options"));
		List<String> nodes = nodes("").toList();
		assertThat(nodes).hasSize(6);
		for (String node : nodes) {
			startNode(node);
		}
		startBalancer();
		nodes.forEach(ComposeIT::awaitHealthy);
	}

	@AfterAll
	static void stop() throws Exception {
		processes.values().forEach(Process::destroy);
		for (Process process : processes.values()) {
			assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
		}
		if (names != null) {
			names.close();
		}
	}

	@SuppressWarnings("unchecked")
	private static Map<String, Object> map(Object value) {
		return (Map<String, Object>) value;
	}

	private static Map<String, Object> services(String file) throws IOException {
		return map(map(new Yaml().load(Files.readString(DEPLOY.resolve("compose").resolve(file)))).get("services"));
	}

	private static Stream<String> nodes(String prefix) {
		return services.keySet()
			.stream()
			.filter((name) -> name.matches("(director|worker)-\\d"))
			.filter((name) -> name.startsWith(prefix));
	}

	private static String userId() throws Exception {
		return Script.run("/usr/bin/env", "id", "-u").out().strip();
	}

	// Nothing else touches the files: nodes must be able to read them as they are
	private static void makeCertificates() throws Exception {
		assertThat(Files.readString(DEPLOY.resolve("image/Dockerfile")))
			.contains("\nUSER %1$s:%1$s\n".formatted(IMAGE_USER));
		String user = root ? IMAGE_USER : userId();
		String[] command = ((List<?>) services.get("certificates").get("entrypoint")).stream()
			.map((word) -> word.toString().replace(IMAGE_USER, user).replace(" /", " " + directory + "/"))
			.toArray(String[]::new);
		Map<String, String> environment = Map.of("PATH", Script.DIRECTORY + ":" + System.getenv("PATH"));
		Result result = Script.run(environment, "/usr/bin/env", command);
		assertThat(result.status()).as(result.err()).isZero();
	}

	private static void startNode(String name) throws IOException {
		String address = addresses.get(name);
		String role = name.replaceFirst("-.*", "");
		ProcessBuilder builder = new ProcessBuilder(java(role));
		for (Map<String, Object> service : List.of(services.get(name), map(services("http.yml").get(name)))) {
			// A key replaces the variables that name the user's issuer
			map(service.get("environment"))
				.forEach((key, value) -> builder.environment().put(key, value.toString().replaceAll("\\$\\{.*}", "")));
		}
		builder.environment().put("SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_PUBLICKEYLOCATION", "file:" + issuerKey);
		builder.environment()
			.putAll(Map.of("CERTIFICATES", directory.resolve(role + "s").toString(), "RPCNET_SERVER_ADDRESS", address,
					"RPCNET_CLUSTER_ADDRESS", address, "SERVER_ADDRESS", address));
		processes.put(name,
				builder.redirectErrorStream(true).redirectOutput(directory.resolve(name + ".log").toFile()).start());
	}

	private static List<String> java(String sample) {
		List<String> command = new ArrayList<>();
		if (root) {
			command.addAll(List.of("setpriv", "--reuid=" + IMAGE_USER, "--clear-groups"));
		}
		command.addAll(List.of(JAVA.toString(), "-Djdk.net.hosts.file=" + directory.resolve("hosts"), "-Xmx256m",
				"-XX:TieredStopAtLevel=1", "@" + directory.resolve("jvm.options"), "-jar",
				directory.resolve(sample + ".jar").toString()));
		return command;
	}

	private static void startBalancer() throws IOException {
		names = new NameServer(addresses);
		for (String file : List.of("haproxy.cfg", "http.cfg")) {
			Files.writeString(directory.resolve(file),
					Files.readString(DEPLOY.resolve("balancer").resolve(file))
						.replace("bind :", "bind " + addresses.get("balancer") + ":")
						.replace("parse-resolv-conf", "nameserver test " + names.address()));
		}
		String command = ((List<?>) map(services("http.yml").get("balancer")).get("command")).stream()
			.map((word) -> word.toString().replace("/usr/local/etc/haproxy/", ""))
			.collect(Collectors.joining(" "));
		// The usual limit of a shell
		ProcessBuilder builder = new ProcessBuilder("sh", "-c",
				"ulimit -n 1024 && PATH=$PATH:/usr/sbin exec " + command + " -db")
			.directory(directory.toFile());
		processes.put("balancer",
				builder.redirectErrorStream(true).redirectOutput(directory.resolve("balancer.log").toFile()).start());
	}

	private static void awaitHealthy(String name) {
		await().atMost(STARTUP_TIMEOUT)
			.failFast(() -> assertThat(processes.get(name).isAlive()).as(() -> log(name)).isTrue())
			.until(() -> Script.run(management(name), "health-check", "--endpoint=ready").status() == 0);
	}

	private static String log(String name) {
		try {
			return Files.readString(directory.resolve(name + ".log"));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static Map<String, String> management(String name) {
		return Map.of("RPCNET_MANAGEMENT_URL", "http://" + addresses.get(name) + ":9090/actuator");
	}

	@Test
	void whoKnowsTheBalancerAloneGetsTheJobDoneWhateverDirectorsDo() throws Exception {
		byte[] part = Document.text(18, 1_000_000);
		byte[] document = new byte[40 * part.length];
		for (int i = 0; i < 40; i++) {
			System.arraycopy(part, 0, document, i * part.length, part.length);
		}
		Path file = Files.write(directory.resolve("document.txt"), document);
		Path log = directory.resolve("client.err");
		Process client = client(file, log);

		await().atMost(TIMEOUT).until(() -> Files.readString(log).contains("progress "));
		signalWorkers("STOP");
		String killed = awaitAnalysis();
		assertThat(processes.get(killed).destroyForcibly().waitFor(1, TimeUnit.MINUTES)).isTrue();
		signalWorkers("CONT");
		await().atMost(TIMEOUT).until(() -> Files.readString(log).contains("lost the director"));

		String restarted = awaitAnalysis();
		processes.get(restarted).destroy();
		assertThat(processes.get(restarted).waitFor(gracePeriod(restarted), TimeUnit.SECONDS)).isTrue();
		startNode(restarted);
		startNode(killed);

		String result = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(client.waitFor()).as(() -> "see " + log).isZero();
		Document.assertResult(new JsonMapper().readTree(result), file.toString(), document);
		awaitHealthy(restarted);
		awaitHealthy(killed);
		await().atMost(TIMEOUT)
			.until(() -> Script.run(management(killed), "cluster-health", "--min-workers=3").status() == 0);
	}

	@Test
	void workersLearnFromDirectorsWhoCalls() {
		String bundle = "--spring.ssl.bundle.pem.node.";
		Path files = directory.resolve("workers");
		try (ConfigurableApplicationContext caller = new SpringApplicationBuilder(CountingClient.class)
			.web(WebApplicationType.NONE)
			.run(bundle + "keystore.certificate=file:" + files.resolve("certs/tls.crt"),
					bundle + "keystore.private-key=file:" + files.resolve("certs/tls.key"),
					bundle + "truststore.certificate=file:" + files.resolve("trust/ca.crt"),
					"--rpcnet.client.ssl.bundle=node", "--rpcnet.client.ssl.peer-identities=rpcnet-director",
					"--rpcnet.client.directors=" + addresses.get("balancer") + ":8080")) {
			assertThat(caller.getBean(CountingClient.WordCount.class)
				.count("one two".getBytes(StandardCharsets.UTF_8))
				.block(TIMEOUT)).containsKey("counts");
		}
	}

	@Test
	void rollingRestartOfDirectorsLosesNoHttpCall() throws Exception {
		try (SteadyHttpCalls calls = httpCalls()) {
			for (String director : nodes("director").toList()) {
				processes.get(director).destroy();
				assertThat(processes.get(director).waitFor(gracePeriod(director), TimeUnit.SECONDS)).isTrue();
				startNode(director);
				awaitHealthy(director);
				calls.assertNoCallFailed();
			}
		}
	}

	@Test
	void httpPortUsesARenewedCertificateWithoutARestart() throws Exception {
		Result renewal = Script.run("/bin/sh", "-ec",
				"""
						cd "$0"
						"$1/make-certificates" --ca authority renewed rpcnet-director director-1 director-2 director-3 balancer renewed
						for file in tls.key tls.crt; do cat renewed/certs/$file > directors/certs/$file; done
						""",
				directory.toString(), Script.DIRECTORY.toString());
		assertThat(renewal.status()).as(renewal.err()).isZero();
		for (String director : nodes("director").toList()) {
			await().atMost(TIMEOUT)
				.untilAsserted(() -> assertThat(Script
					.run("/usr/bin/env", "curl", "-sS", "--noproxy", "*", "--cacert",
							directory.resolve("ca.crt").toString(), "--connect-to",
							"::%s:".formatted(addresses.get(director)), "https://renewed:8443/rpc/openapi.json")
					.out()).contains("\"status\":401"));
		}
	}

	private static SteadyHttpCalls httpCalls() throws Exception {
		return new SteadyHttpCalls(ProcessBuilder::new, directory, "localhost", addresses.get("balancer"));
	}

	private static Process client(Path file, Path log) throws IOException {
		List<String> command = new ArrayList<>(java("director"));
		command.addAll(List.of("--spring.profiles.active=prod,client", "--certificates=" + directory.resolve("workers"),
				"--rpcnet.cluster.enabled=false", "--rpcnet.client.contracts.[text.Analyzer].addresses=balancer:8080",
				"--workers=3", "--json", file.toString()));
		Process client = new ProcessBuilder(command).redirectError(log.toFile()).start();
		processes.put("client", client);
		return client;
	}

	private static void signalWorkers(String signal) throws Exception {
		for (String worker : nodes("worker").toList()) {
			Programs.signal(processes.get(worker).pid(), signal);
		}
	}

	private static String awaitAnalysis() {
		return await().atMost(TIMEOUT)
			.until(() -> nodes("director").filter(ComposeIT::isAnalyzing).findFirst().orElse(""),
					(name) -> !name.isEmpty());
	}

	private static boolean isAnalyzing(String director) {
		URI uri = URI.create(management(director).get("RPCNET_MANAGEMENT_URL") + "/prometheus");
		try {
			return ANALYSIS
				.matcher(HttpClient.newHttpClient()
					.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
					.body())
				.find();
		}
		catch (IOException | InterruptedException ex) {
			// One that was killed
			return false;
		}
	}

	private static long gracePeriod(String name) {
		return Long.parseLong(services.get(name).get("stop_grace_period").toString().replace("s", ""));
	}

}
