package io.rpcnet.guest;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.rpcnet.TestCertificates;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an application stays as it is without the starter: its beans, meters,
 * settings, log lines and JSON.
 */
@Tag("slow")
class GuestTests {

	/**
	 * What the starter brings.
	 */
	private static final Pattern GUEST = Pattern.compile(
			"rpcnet-spring-boot-|/(rsocket|scalecube|reactor|reactive|netty|context-propagation|jackson-dataformat|nimbus"
					+ "|content-type|lang-tag|oauth2|spring-security|micrometer-tracing|opentelemetry)[^/]*$");

	/**
	 * What a web application has that others have not.
	 */
	private static final Pattern WEB = Pattern.compile(
			"/(tomcat|spring-web|spring-boot-(web|tomcat|servlet|http-converter|jackson|starter-(web|tomcat|jackson)))[^/]*$");

	private static final Pattern JACKSON = Pattern.compile("/jackson-[^/]*$");

	/**
	 * What no two processes have in common.
	 */
	private static final Pattern OWN = Pattern
		.compile("meter jvm\\.gc.*|setting (java\\.class\\.path|sun\\.java\\.command|catalina\\..*|local\\..*port)");

	private final TestCertificates certificates = new TestCertificates();

	@TempDir
	private Path folder;

	@Test
	void applicationStaysAsItIsWithoutTheStarter() throws Exception {
		Started web = start("web", GuestFacts.Application.class, List.of(GUEST));
		Started worker = start("worker", GuestWorker.class, List.of(), "--rpcnet.server.ssl.bundle=node",
				"--rpcnet.server.address=127.0.0.1", "--rpcnet.server.port=0", "--rpcnet.cluster.enabled=false");
		Started plain = start("plain", GuestFacts.Application.class, List.of(GUEST, WEB, JACKSON));
		Started unused = start("unused", GuestFacts.Application.class, List.of(WEB));
		assertThat(changes(web, worker)).isEmpty();
		assertThat(changes(plain, unused)).isEmpty();
	}

	private static Map<String, String> changes(Started alone, Started withGuest) throws Exception {
		Map<String, String> before = alone.facts();
		Map<String, String> after = withGuest.facts();
		assertThat(before).containsKeys("clock", "pattern", "bean micrometerClock", "setting RPCNET_SERVER_PORT");
		Map<String, String> changes = new TreeMap<>();
		before.forEach((name, value) -> {
			if (!value.equals(after.get(name)) && !OWN.matcher(name).matches()) {
				changes.put(name, value + " became " + after.get(name));
			}
		});
		after.keySet()
			.stream()
			.filter((name) -> name.startsWith("meter ") && !name.startsWith("meter rpc.") && !before.containsKey(name))
			.forEach((name) -> changes.put(name, "is new"));
		return changes;
	}

	private Started start(String name, Class<?> application, List<Pattern> hidden, String... settings)
			throws IOException {
		String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
			.filter((entry) -> hidden.stream().noneMatch((part) -> part.matcher(entry.replace('\\', '/')).find()))
			.collect(Collectors.joining(File.pathSeparator));
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
						"-XX:+UseSerialGC", "-cp", classPath, GuestFacts.class.getName(), application.getName(),
						"--server.port=0", "--spring.jmx.enabled=false"));
		for (String setting : this.certificates.write(this.folder, "node")) {
			command.add("--" + setting);
		}
		command.addAll(List.of(settings));
		ProcessBuilder process = new ProcessBuilder(command);
		// Kubernetes sets the first for a service named rpcnet-server
		process.environment().putAll(Map.of("RPCNET_SERVER_PORT", "tcp://10.0.0.1:7945", "RPCNET_NODE_LABEL", ""));
		Path output = this.folder.resolve(name);
		Path log = this.folder.resolve(name + ".log");
		return new Started(process.redirectOutput(output.toFile()).redirectError(log.toFile()).start(), output, log);
	}

	private record Started(Process process, Path output, Path log) {

		private Map<String, String> facts() throws Exception {
			assertThat(this.process.waitFor()).as(() -> read(this.log)).isZero();
			return Files.readAllLines(this.output)
				.stream()
				.map((line) -> line.split("\t", 2))
				.collect(Collectors.toMap((fact) -> fact[0], (fact) -> fact[1]));
		}

		private static String read(Path file) {
			try {
				return Files.readString(file);
			}
			catch (IOException ex) {
				return ex.toString();
			}
		}

	}

}
