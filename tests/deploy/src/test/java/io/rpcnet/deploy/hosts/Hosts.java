package io.rpcnet.deploy.hosts;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.rpcnet.deploy.support.Programs;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Hosts on a network that exists for one test: network namespaces behind a bridge, which
 * is the test's own way to them. Needs root, {@code iproute2} and {@code iptables}.
 */
final class Hosts {

	private static final int FIRST = 10;

	private final String name = "rpct" + ProcessHandle.current().pid() % 100_000;

	private final String network = "10.%d.%d.".formatted(200 + ProcessHandle.current().pid() / 250 % 50,
			ProcessHandle.current().pid() % 250);

	private final Map<String, String> addresses = new LinkedHashMap<>();

	private final Map<String, Process> processes = new HashMap<>();

	Hosts(List<String> names) throws Exception {
		Programs.require("ip", "iptables");
		run("ip", "link", "add", this.name, "type", "bridge");
		run("ip", "address", "add", this.network + "1/24", "dev", this.name);
		run("ip", "link", "set", this.name, "up");
		for (String host : names) {
			add(host, FIRST + this.addresses.size());
		}
	}

	private void add(String host, int number) throws Exception {
		String space = space(host);
		String link = this.name + "-" + number;
		this.addresses.put(host, this.network + number);
		run("ip", "netns", "add", space);
		run("ip", "link", "add", link, "type", "veth", "peer", "name", "eth0", "netns", space);
		run("ip", "link", "set", link, "master", this.name, "up");
		run("ip", "-n", space, "address", "add", address(host) + "/24", "dev", "eth0");
		run("ip", "-n", space, "link", "set", "eth0", "up");
		run("ip", "-n", space, "link", "set", "lo", "up");
	}

	private String space(String host) {
		return this.name + "-" + host;
	}

	private static void run(String... command) throws Exception {
		Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).as("%s: %s", String.join(" ", command), output).isZero();
	}

	/**
	 * Return the address of a host.
	 * @param host its name
	 * @return the address, which the test can reach
	 */
	String address(String host) {
		return this.addresses.get(host);
	}

	/**
	 * Return the address at which hosts reach the test.
	 * @return the address of the bridge
	 */
	String own() {
		return this.network + "1";
	}

	/**
	 * Start a process on a host. It ends with this.
	 * @param host the name of the host
	 * @param environment what the process has beside the environment of the test
	 * @param log where it writes
	 * @param command the command
	 */
	void start(String host, Map<String, String> environment, Path log, List<String> command) throws IOException {
		List<String> all = new ArrayList<>(List.of("ip", "netns", "exec", space(host)));
		all.addAll(command);
		ProcessBuilder builder = new ProcessBuilder(all).redirectErrorStream(true).redirectOutput(log.toFile());
		builder.environment().putAll(environment);
		this.processes.put(host, builder.start());
	}

	/**
	 * Return the process of a host.
	 * @param host the name of the host
	 * @return its id
	 */
	long process(String host) {
		return this.processes.get(host).pid();
	}

	/**
	 * Send a signal to the process of a host.
	 * @param host the name of the host
	 * @param signal the signal, as {@code STOP}
	 */
	void signal(String host, String signal) throws Exception {
		Programs.signal(process(host), signal);
	}

	/**
	 * Drop what a host sends to a port of others.
	 * @param host the name of the host
	 * @param port the port
	 */
	void cut(String host, int port) throws Exception {
		run("ip", "netns", "exec", space(host), "iptables", "-A", "OUTPUT", "-p", "tcp", "--dport",
				Integer.toString(port), "-j", "DROP");
	}

	/**
	 * Drop what others send to a port of a host.
	 * @param host the name of the host
	 * @param port the port
	 */
	void cutInbound(String host, int port) throws Exception {
		run("ip", "netns", "exec", space(host), "iptables", "-A", "INPUT", "-p", "tcp", "--dport",
				Integer.toString(port), "-j", "DROP");
	}

	/**
	 * Drop everything that a host sends to another one.
	 * @param host the name of the host
	 * @param other the name of the other one
	 */
	void block(String host, String other) throws Exception {
		run("ip", "netns", "exec", space(host), "iptables", "-A", "OUTPUT", "-d", address(other), "-j", "DROP");
	}

	/**
	 * Take a host off the network, or put it back.
	 * @param host the name of the host
	 * @param state {@code down} or {@code up}
	 */
	void link(String host, String state) throws Exception {
		run("ip", "link", "set", this.name + "-" + address(host).substring(this.network.length()), state);
	}

	/**
	 * Let a host send and receive everything again.
	 * @param host the name of the host
	 */
	void mend(String host) throws Exception {
		run("ip", "netns", "exec", space(host), "iptables", "-F");
	}

	/**
	 * End all processes, and remove the network.
	 */
	void stop() throws Exception {
		for (Process process : this.processes.values()) {
			// One that is stopped ends when it goes on
			process.destroy();
			new ProcessBuilder("sh", "-c", "kill -CONT " + process.pid()).start().waitFor();
			if (!process.waitFor(1, TimeUnit.MINUTES)) {
				process.destroyForcibly().waitFor();
			}
		}
		for (String host : this.addresses.keySet()) {
			run("ip", "netns", "delete", space(host));
		}
		run("ip", "link", "delete", this.name);
	}

}
