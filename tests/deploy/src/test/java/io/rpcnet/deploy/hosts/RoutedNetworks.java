package io.rpcnet.deploy.hosts;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.rpcnet.deploy.support.Programs;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Networks with a router between them, in network namespaces that exist for one test.
 * They are not connected to any other network, so they can use the addresses of the files
 * in {@code deploy}. Needs root and {@code iproute2}.
 */
final class RoutedNetworks {

	private static final String ROUTER = "router";

	private final String name = "rpcr" + ProcessHandle.current().pid() % 100_000;

	private final Map<String, String> addresses = new LinkedHashMap<>();

	private final List<Process> processes = new ArrayList<>();

	/**
	 * Create networks, of which the first is 10.0.0.0/24, the next 10.0.1.0/24.
	 * @param networks the names of the router's interfaces
	 */
	RoutedNetworks(String... networks) throws Exception {
		Programs.require("ip");
		run("ip", "netns", "add", space(ROUTER));
		for (int i = 0; i < networks.length; i++) {
			ip(ROUTER, "link", "add", networks[i], "type", "bridge");
			ip(ROUTER, "address", "add", "10.0." + i + ".1/24", "dev", networks[i]);
			ip(ROUTER, "link", "set", networks[i], "up");
		}
		run(on(ROUTER, "sh", "-c", "echo 1 > /proc/sys/net/ipv4/ip_forward"));
	}

	/**
	 * Add a host.
	 * @param host its name
	 * @param network the network
	 * @param address its address in the network
	 */
	void add(String host, String network, String address) throws Exception {
		String port = "port" + this.addresses.size();
		this.addresses.put(host, address);
		run("ip", "netns", "add", space(host));
		ip(ROUTER, "link", "add", port, "type", "veth", "peer", "name", "eth0", "netns", space(host));
		ip(ROUTER, "link", "set", port, "master", network, "up");
		ip(host, "address", "add", address + "/24", "dev", "eth0");
		ip(host, "link", "set", "eth0", "up");
		ip(host, "link", "set", "lo", "up");
		ip(host, "route", "add", "default", "via", address.replaceFirst("\\d+$", "1"));
	}

	String address(String host) {
		return this.addresses.get(host);
	}

	private String space(String host) {
		return this.name + "-" + host;
	}

	private void ip(String host, String... arguments) throws Exception {
		List<String> command = new ArrayList<>(List.of("ip", "-n", space(host)));
		command.addAll(List.of(arguments));
		run(command.toArray(String[]::new));
	}

	private static void run(String... command) throws Exception {
		Result result = Script.result(new ProcessBuilder(command).start());
		assertThat(result.status()).as("%s: %s", String.join(" ", command), result).isZero();
	}

	/**
	 * Return the command that runs another one on a host.
	 * @param host the name of the host, or {@code router}
	 * @param command the command
	 * @return the whole command
	 */
	String[] on(String host, String... command) {
		List<String> all = new ArrayList<>(List.of("ip", "netns", "exec", space(host)));
		all.addAll(List.of(command));
		return all.toArray(String[]::new);
	}

	/**
	 * Start a process on a host. It ends with this.
	 * @param host the name of the host
	 * @param environment what the process has beside the environment of the test
	 * @param log where it writes
	 * @param command the command
	 * @return the process
	 */
	Process start(String host, Map<String, String> environment, Path log, String... command) throws IOException {
		ProcessBuilder builder = new ProcessBuilder(on(host, command)).redirectErrorStream(true)
			.redirectOutput(log.toFile());
		builder.environment().putAll(environment);
		Process process = builder.start();
		this.processes.add(process);
		return process;
	}

	/**
	 * End all processes, and remove the networks.
	 */
	void stop() throws Exception {
		for (Process process : this.processes) {
			process.destroy();
		}
		for (Process process : this.processes) {
			if (!process.waitFor(1, TimeUnit.MINUTES)) {
				process.destroyForcibly().waitFor();
			}
		}
		for (String host : this.addresses.keySet()) {
			run("ip", "netns", "delete", space(host));
		}
		run("ip", "netns", "delete", space(ROUTER));
	}

}
