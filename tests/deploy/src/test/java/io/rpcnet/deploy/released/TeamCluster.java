package io.rpcnet.deploy.released;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.rpcnet.deploy.support.FreePorts;
import io.rpcnet.deploy.support.KeptCluster;
import io.rpcnet.deploy.support.SampleJars;
import io.rpcnet.deploy.support.UpdatedNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Runs {@link TeamProgram} as a director, a member and an attached worker, each with the
 * current library and with that of the last release.
 */
final class TeamCluster implements AutoCloseable {

	static final String OLD = "old";

	static final String NEW = "new";

	static final String ONLY_OTHERS = "[team.Payouts].peer-identities=other.example.com";

	private static final Duration TIMEOUT = Duration.ofMinutes(3);

	private static final String ALL = "new-member,new-attached,old-member,old-attached";

	private final List<Process> processes = new ArrayList<>();

	private final Map<String, String> directors = new HashMap<>();

	private Path directory;

	private List<String> membership;

	void start(Path directory) throws Exception {
		this.directory = directory;
		SampleJars.extractLibraries(ReleasedSamples.build(), this.directory.resolve(OLD));
		SampleJars.extractLibraries(Path.of("../.."), this.directory.resolve(NEW));
		int seed = FreePorts.next();
		this.membership = UpdatedNode.membership("127.0.0.1:" + seed);
		startDirector(NEW, seed);
		startDirector(OLD, 0);
		for (String version : List.of(NEW, OLD)) {
			startWorker(version, "member", this.membership);
			startWorker(version, "attached",
					List.of("--rpcnet.node.attach-to=" + String.join(",", this.directors.values())));
		}
		for (String version : List.of(NEW, OLD)) {
			awaitLog(version + "-director", "new-attached is attached", "old-attached is attached",
					"Node new-member (WORKER, UP) joined", "Node old-member (WORKER, UP) joined");
		}
	}

	String callThrough(String caller, String director) throws Exception {
		return call(caller, ALL,
				List.of("--rpcnet.cluster.enabled=false", "--rpcnet.client.directors=" + this.directors.get(director)));
	}

	String callAsMember(String caller, String workers, String... properties) throws Exception {
		return call(caller, workers, Stream.concat(this.membership.stream(), Stream.of(properties)).toList());
	}

	private String call(String version, String workers, List<String> properties) throws Exception {
		Process caller = run(version, "caller", workers, properties, "--rpcnet.node.role=client",
				"--rpcnet.client.timeout=1m", "--rpcnet.cluster.port=0");
		await().atMost(TIMEOUT).until(() -> !caller.isAlive());
		return log(version + "-caller");
	}

	private void startDirector(String version, int gossipPort) throws Exception {
		int port = FreePorts.next();
		this.directors.put(version, "127.0.0.1:" + port);
		run(version, "director", "director", this.membership, "--rpcnet.node.role=director",
				"--rpcnet.server.port=" + port, "--rpcnet.cluster.port=" + gossipPort,
				"--rpcnet.director.forward=team.*", "--rpcnet.director.attach.[*]=team.*",
				"--rpcnet.director.contracts" + ONLY_OTHERS);
		awaitLog(version + "-director", "Started ");
	}

	private void startWorker(String version, String kind, List<String> properties) throws Exception {
		run(version, kind, "worker", properties, "--rpcnet.node.role=worker", "--rpcnet.server.port=0",
				"--rpcnet.cluster.port=0", "--rpcnet.node.tags.name=%s-%s".formatted(version, kind),
				"--rpcnet.server.handlers.contracts[team.Stock].methods.watch.max-concurrent-requests=1");
		awaitLog(version + "-" + kind, "Started ");
	}

	private Process run(String version, String kind, String mode, List<String> properties, String... more)
			throws IOException {
		String name = version + "-" + kind;
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
						"target/test-classes" + File.pathSeparator + this.directory.resolve(version).resolve("*"),
						TeamProgram.class.getName(), mode, "--rpcnet.dev.enabled=true", "--rpcnet.node.label=" + name));
		command.addAll(properties);
		command.addAll(List.of(more));
		ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true)
			.redirectOutput(this.directory.resolve(name + ".log").toFile());
		builder.environment().putAll(KeptCluster.environment(this.directory));
		Process process = builder.start();
		this.processes.add(process);
		return process;
	}

	private void awaitLog(String name, String... texts) {
		await().atMost(TIMEOUT).untilAsserted(() -> assertThat(log(name)).contains(texts));
	}

	private String log(String name) throws IOException {
		return Files.readString(this.directory.resolve(name + ".log"));
	}

	@Override
	public void close() {
		this.processes.forEach((process) -> process.destroyForcibly().onExit().join());
	}

}
