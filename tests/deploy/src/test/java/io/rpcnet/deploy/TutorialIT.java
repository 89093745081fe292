package io.rpcnet.deploy;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.rpcnet.deploy.support.FreePorts;
import io.rpcnet.deploy.support.Programs;
import io.rpcnet.deploy.support.Script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Follows the guide's tutorial in an empty directory: creates each file that the page
 * shows, runs each command, and compares its output. The jars of this build take the
 * place of the install command, which {@code deploy/release/try} runs.
 */
@Tag("slow")
class TutorialIT {

	private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

	private static final Path PAGE = ROOT.resolve("src-docs/src/docs/asciidoc/getting-started.adoc");

	private static final Path SAMPLE = ROOT.resolve("sample-shop");

	private static final Path JAVA_HOME = Path.of(System.getProperty("java.home"));

	// The first run of Maven may download plugins
	private static final Duration TIMEOUT = Duration.ofMinutes(10);

	/** Saves CPU time in short processes. */
	private static final String JVM_OPTIONS = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote";

	private static final Pattern INSTRUCTION = Pattern.compile("""
			(?msx)
			  ^\\.(\\S+)\\n //[^\\n]*\\n \\[source[^\\n]*\\n ----\\n (.*?) ^----$  # a file
			| ^----\\n (\\$\\ .*?) ^----$                                      # commands
			| Ctrl-C
			""");

	/** A command, which may continue on further lines, and its output. */
	private static final Pattern COMMAND = Pattern.compile("(?ms)^\\$ (.*?)(?<!\\\\)\\n(.*?)(?=^\\$ |\\z)");

	private static final Pattern OMISSION = Pattern.compile("\\s*\\.\\.\\.\\s*");

	private static final Pattern VERSION = Pattern.compile("rpcnet-parent</artifactId>\\s+<version>(.+?)<");

	/** Free ports for those of the page, and a timeout that allows for a busy machine. */
	private final Map<String, String> replacements = Map.of("7945", freePort(), "7946", freePort(), "7955", freePort(),
			"7956", freePort(), "\"2s\"", "\"15s\"");

	private final List<Process> processes = new ArrayList<>();

	@TempDir
	private Path project;

	@TempDir
	private Path machine;

	@BeforeEach
	void install() throws IOException {
		Programs.require("openssl");
		String version = VERSION.matcher(read(ROOT.resolve("pom.xml"))).results().findFirst().orElseThrow().group(1);
		install(ROOT, "rpcnet-parent", version);
		install(ROOT.resolve("rpcnet-spring-boot-bom"), "rpcnet-spring-boot-bom", version);
		for (String module : List.of("rpcnet-api", "rpcnet-core", "rpcnet-cli", "rpcnet-spring-boot-autoconfigure",
				"rpcnet-spring-boot-starter", "rpcnet-spring-boot-test")) {
			String jar = "%s-%s.jar".formatted(module, version);
			Files.copy(ROOT.resolve(Path.of(module, "target", jar)),
					install(ROOT.resolve(module), module, version).resolve(jar));
		}
		// Maven reads all other artifacts from the repository of this build
		installCommand("mvn",
				"'%s' -B -ntp '-Dmaven.repo.local=%s' '-Dmaven.repo.local.tail=%s' '-DargLine=%s' \"$@\"".formatted(
						ROOT.resolve("mvnw"), this.machine.resolve("repository"), System.getProperty("localRepository"),
						JVM_OPTIONS));
		installCommand("rpcnet", "'%s' \"$@\" --timeout 1m".formatted(ROOT.resolve("rpcnet-cli/target/rpcnet")));
	}

	private Path install(Path module, String name, String version) throws IOException {
		Path installed = Files.createDirectories(this.machine.resolve(Path.of("repository/io/rpcnet", name, version)));
		Files.copy(module.resolve("pom.xml"), installed.resolve("%s-%s.pom".formatted(name, version)));
		return installed;
	}

	private void installCommand(String name, String command) throws IOException {
		Path script = write(this.machine.resolve(Path.of("bin", name)), "#!/bin/sh\nexec %s\n".formatted(command));
		Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
	}

	@AfterEach
	void killProcesses() {
		for (Process process : this.processes) {
			process.descendants().forEach(ProcessHandle::destroyForcibly);
			process.destroyForcibly().onExit().join();
		}
	}

	@Test
	void eachCommandPrintsWhatThePageShowsAndTheResultIsTheSample() throws Exception {
		for (MatchResult instruction : INSTRUCTION.matcher(adapt(read(PAGE))).results().toList()) {
			if (instruction.group(1) != null) {
				write(this.project.resolve(instruction.group(1)), instruction.group(2));
			}
			else if (instruction.group(3) != null) {
				runAll(instruction.group(3));
			}
			else {
				stopApplications();
			}
		}
		assertThat(this.processes).as("the commands that have run").isNotEmpty().noneMatch(Process::isAlive);
		assertThat(filesOfSample()).isNotEmpty()
			.allSatisfy((file) -> assertThat(this.project.resolve(file))
				.hasContent(adapt(read(SAMPLE.resolve(file))).replace("\t", "    ")));
	}

	private void runAll(String listing) throws Exception {
		Matcher commands = COMMAND.matcher(listing);
		while (commands.find()) {
			if (commands.group(1).startsWith("java ")) {
				startApplication(commands.group(1), commands.group(2));
			}
			else {
				run(commands.group(1), commands.group(2));
			}
		}
	}

	private void startApplication(String command, String shown) throws IOException {
		Path log = Files.createTempFile(this.machine, "application", ".log");
		Process process = start("JDK_JAVA_OPTIONS='%s' exec %s".formatted(JVM_OPTIONS, command), log);
		Pattern expected = pattern(shown);
		await().atMost(TIMEOUT).until(() -> !process.isAlive() || expected.matcher(read(log)).matches());
		assertThat(read(log)).as(command).matches(expected);
	}

	private void run(String command, String shown) throws Exception {
		Path log = Files.createTempFile(this.machine, "command", ".log");
		Process process = start(command, log);
		awaitExit(process);
		assertThat(read(log).strip()).as(command).matches(pattern(shown));
		assertThat(process.exitValue()).as(command).isEqualTo(shown.startsWith("rpcnet: ") ? 1 : 0);
	}

	private void stopApplications() throws InterruptedException {
		this.processes.forEach(Process::destroy);
		for (Process process : this.processes) {
			awaitExit(process);
		}
	}

	private Process start(String command, Path log) throws IOException {
		ProcessBuilder builder = new ProcessBuilder("sh", "-c", command).directory(this.project.toFile());
		Map<String, String> variables = builder.environment();
		variables.put("PATH", String.join(File.pathSeparator, this.machine.resolve("bin").toString(),
				JAVA_HOME.resolve("bin").toString(), Script.DIRECTORY.toString(), System.getenv("PATH")));
		variables.put("JAVA_HOME", JAVA_HOME.toString());
		variables.put("MAVEN_OPTS", JVM_OPTIONS);
		// Without a cache, the CLI leaves no process behind that creates a CDS archive
		variables.put("XDG_CACHE_HOME", "/dev/null");
		if (!command.startsWith("mvn ")) {
			variables.putAll(isolation(command.contains("=prod")));
		}
		Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
		this.processes.add(process);
		return process;
	}

	/** Return the variables that isolate the nodes from others on this machine. */
	private Map<String, String> isolation(boolean fixedPorts) {
		return Map.of("RPCNET_DEV_DIRECTORY", this.machine.resolve("dev").toString(), "RPCNET_SERVER_ADDRESS",
				"127.0.0.1", "RPCNET_CLUSTER_ADDRESS", "127.0.0.1", "RPCNET_SERVER_PORT",
				fixedPorts ? adapt("7945") : "0", "RPCNET_CLUSTER_PORT", fixedPorts ? adapt("7946") : "0",
				"RPCNET_CLIENT_WAITFORWORKER", "1m");
	}

	// In one pass, because a free port may contain the digits of another port
	private String adapt(String text) {
		return Pattern.compile(String.join("|", this.replacements.keySet()))
			.matcher(text)
			.replaceAll((found) -> this.replacements.get(found.group()));
	}

	private static Pattern pattern(String shown) {
		return Pattern.compile(Stream.of(OMISSION.split(shown.strip(), -1))
			.map((part) -> part.isEmpty() ? "" : Pattern.quote(part))
			.collect(Collectors.joining(".*"))
			.replaceAll("(\\.\\*)+", ".*"), Pattern.DOTALL);
	}

	private static List<String> filesOfSample() throws IOException {
		try (Stream<Path> files = Files.walk(SAMPLE)) {
			return files.map((file) -> SAMPLE.relativize(file).toString())
				.filter((file) -> file.matches("(?!steps/|.*target/).*\\.(java|xml|yml)"))
				.toList();
		}
	}

	private static void awaitExit(Process process) throws InterruptedException {
		assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).as("%s has exited", process.info()).isTrue();
	}

	private static String freePort() {
		return String.valueOf(FreePorts.next());
	}

	// Files.readString rejects a character that is only partly written
	private static String read(Path file) throws IOException {
		return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
	}

	private static Path write(Path file, String content) throws IOException {
		Files.createDirectories(file.getParent());
		return Files.writeString(file, content);
	}

}
