package io.rpcnet.benchmarks.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster on this machine. Each node is a process of its own, and all of them end with
 * this JVM.
 */
public final class LocalCluster implements AutoCloseable {

	private static final int SEEDS = 2;

	private final Path directory;

	private final String namespace;

	private final Map<String, NodeProcess> nodes = new LinkedHashMap<>();

	/**
	 * Create a cluster without nodes.
	 * @param name the name of the benchmark
	 * @throws IOException if there is no room for its files
	 */
	public LocalCluster(String name) throws IOException {
		this.directory = Files.createTempDirectory("rpcnet-" + name);
		this.namespace = name + "-" + ProcessHandle.current().pid();
		Runtime.getRuntime().addShutdownHook(new Thread(this::close));
	}

	/**
	 * Return the folder for files of this run. It is deleted with the cluster.
	 * @return an existing folder
	 */
	public Path directory() {
		return this.directory;
	}

	/**
	 * Return the settings for certificates that the nodes create themselves.
	 * @return settings of all members
	 */
	public List<String> development() {
		return List.of("--rpcnet.dev.enabled=true", "--rpcnet.dev.directory=" + this.directory);
	}

	/**
	 * Add a node, without starting it.
	 * @param label its label
	 * @param program the arguments of {@code java} that name the application
	 * @param settings its settings, except for addresses. Without ports for calls and
	 * HTTP, it has new ones after each start
	 * @throws IOException if there is no free port
	 */
	public void add(String label, List<String> program, List<String> settings) throws IOException {
		List<String> all = new ArrayList<>(membership());
		all.addAll(List.of("--rpcnet.server.address=127.0.0.1", "--server.address=127.0.0.1"));
		all.addAll(settings);
		for (String port : List.of("--rpcnet.server.port=", "--server.port=")) {
			if (settings.stream().noneMatch((setting) -> setting.startsWith(port))) {
				all.add(port + 0);
			}
		}
		this.nodes.put(label, new NodeProcess(label, program, all));
	}

	/**
	 * Return the settings that make a node a member of this cluster.
	 * @return settings of all members, without seeds
	 */
	List<String> membership() {
		return List.of("--rpcnet.cluster.address=127.0.0.1", "--rpcnet.cluster.namespace=" + this.namespace);
	}

	public void start() throws Exception {
		for (NodeProcess node : this.nodes.values()) {
			node.start(seeds());
		}
	}

	public String seeds() {
		return this.nodes.values()
			.stream()
			.limit(SEEDS)
			.map(NodeProcess::gossipAddress)
			.collect(Collectors.joining(","));
	}

	/**
	 * Return the nodes in the order in which they were added.
	 * @return the nodes by label
	 */
	public Map<String, NodeProcess> nodes() {
		return this.nodes;
	}

	public List<String> labels() {
		return List.copyOf(this.nodes.keySet());
	}

	@Override
	public void close() {
		this.nodes.values().forEach(NodeProcess::close);
		if (Files.exists(this.directory)) {
			delete(this.directory);
		}
	}

	private static void delete(Path directory) {
		try (Stream<Path> files = Files.walk(directory)) {
			for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
				Files.deleteIfExists(file);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
