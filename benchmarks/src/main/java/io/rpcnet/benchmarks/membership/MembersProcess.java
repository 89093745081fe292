package io.rpcnet.benchmarks.membership;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import com.sun.management.UnixOperatingSystemMXBean;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import io.rpcnet.benchmarks.harness.Certificates;
import io.rpcnet.benchmarks.harness.Entrant;
import io.rpcnet.benchmarks.harness.Jvm;
import io.rpcnet.benchmarks.harness.NodeProcess;
import io.rpcnet.benchmarks.harness.Pipe;
import io.rpcnet.benchmarks.harness.Sample;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.cluster.ClusterAutoConfiguration;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.NodeFailed;
import io.rpcnet.transport.TransportAutoConfiguration;

/**
 * The JVM of some members of a cluster, most of which host nothing and call nobody. Its
 * arguments: the certificates' folder, and the percentage of messages that are lost. It
 * only uses what all versions of the library have.
 *
 * @since 0.1.0
 */
public final class MembersProcess {

	private static final List<String> OPTIONS = List.of("-Xmx1g", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
			"--enable-native-access=ALL-UNNAMED");

	private static final Set<String> killed = ConcurrentHashMap.newKeySet();

	/** How often a member took a living one for dead. */
	private static final AtomicInteger lost = new AtomicInteger();

	private static final Map<String, ConfigurableApplicationContext> members = new LinkedHashMap<>();

	private static final Map<String, Calls> callers = new HashMap<>();

	private static int started;

	private MembersProcess() {
	}

	/**
	 * Run members.
	 * @param arguments the certificates' folder, and the percentage of lost messages
	 * @throws Exception if that is not possible
	 */
	public static void main(String[] arguments) throws Exception {
		Certificates certificates = new Certificates(Path.of(arguments[0]));
		int loss = Integer.parseInt(arguments[1]);
		Pipe.serve((words) -> switch (words.get(0)) {
			case "start" ->
				start(certificates, loss, words.get(1), (words.size() > 2) ? Kind.valueOf(words.get(2)) : Kind.MEMBER);
			case "stop-oldest" -> stop(members.keySet().iterator().next());
			case "pause-calls" -> pauseCalls(Boolean.parseBoolean(words.get(1)));
			case "calls" -> Calls.made.get();
			case "failed-calls" -> Calls.failed.get();
			case "heap" -> usedHeap();
			case "descriptors" ->
				ManagementFactory.getPlatformMXBean(UnixOperatingSystemMXBean.class).getOpenFileDescriptorCount();
			case "see" -> see(Integer.parseInt(words.get(1)));
			case "lost" -> lost.get();
			case "youngest" -> List.copyOf(members.keySet()).get(members.size() - 1);
			case "expect-failure" -> killed.add(words.get(1));
			case "kill" -> kill(words.get(1));
			case "sees" -> members.values().stream().anyMatch((member) -> sees(member, words.get(1)));
			case "use" -> Sample.take(0);
			default -> throw new IllegalArgumentException("unknown command");
		});
		System.exit(0);
	}

	static Jvm start(Entrant<?> library, Certificates certificates, int loss) throws IOException {
		return new Jvm("members of " + library, OPTIONS, library.classPath(), MembersProcess.class,
				List.of(certificates.directory().toString(), Integer.toString(loss)));
	}

	/** Start a member, and return its address. */
	private static String start(Certificates certificates, int loss, String seeds, Kind kind) throws Exception {
		String label = "member-%d-%d".formatted(ProcessHandle.current().pid(), started++);
		List<String> settings = new ArrayList<>(certificates.bundle());
		settings.addAll(List.of("--spring.main.banner-mode=off", "--logging.level.root=WARN",
				"--rpcnet.cluster.enabled=true", "--rpcnet.cluster.address=127.0.0.1", "--rpcnet.node.label=" + label));
		if (!seeds.equals("-")) {
			settings.add("--rpcnet.cluster.seeds=" + seeds);
		}
		if (loss > 0) {
			int port = NodeProcess.freePort();
			settings.addAll(List.of("--rpcnet.cluster.port=" + port, "--rpcnet.cluster.ssl.enabled=false",
					"--rpcnet.cluster.advertised-port=" + LossyPort.open(port, loss)));
		}
		else {
			settings.addAll(List.of("--rpcnet.cluster.port=0", "--rpcnet.cluster.ssl.bundle=node"));
		}
		SpringApplicationBuilder builder = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE);
		if (kind != Kind.MEMBER) {
			builder.sources((kind == Kind.SERVER) ? Calls.Server.class : Calls.Caller.class);
			settings.addAll(List.of("--rpcnet.server.address=127.0.0.1", "--rpcnet.server.port=0",
					"--rpcnet.server.ssl.bundle=node", "--spring.grpc.server.enabled=false",
					"--spring.jmx.enabled=false"));
		}
		ConfigurableApplicationContext member = builder.run(settings.toArray(String[]::new));
		members.put(label, member);
		if (kind == Kind.CALLER) {
			callers.put(label, new Calls(member.getBean(RpcClientFactory.class)));
		}
		return membership(member).self().gossipAddress();
	}

	private static ClusterMembership membership(ConfigurableApplicationContext member) {
		return member.getBean(ClusterMembership.class);
	}

	/** Return how many members here do not see exactly as many as there are. */
	private static long see(int size) {
		return members.values().stream().filter((member) -> membership(member).nodes().all().size() != size).count();
	}

	private static boolean stop(String label) {
		Calls calls = callers.remove(label);
		if (calls != null) {
			calls.stop();
		}
		Objects.requireNonNull(members.remove(label)).close();
		return true;
	}

	private static boolean pauseCalls(boolean paused) {
		Calls.paused = paused;
		return true;
	}

	private static long usedHeap() {
		System.gc();
		return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
	}

	private static boolean kill(String label) throws Exception {
		ConfigurableApplicationContext member = Objects.requireNonNull(members.remove(label));
		// Closes its connections without a goodbye, as the end of a process does
		((AutoCloseable) membership(member)).close();
		member.close();
		return true;
	}

	private static boolean sees(ConfigurableApplicationContext member, String label) {
		return membership(member).nodes().all().stream().anyMatch((node) -> node.label().equals(label));
	}

	/** What a member does besides gossip. */
	enum Kind {

		MEMBER, SERVER, CALLER

	}

	// Only what membership needs, so that hundreds of members start in minutes
	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ SslAutoConfiguration.class, TransportAutoConfiguration.class,
			ClusterAutoConfiguration.class })
	static class Application {

		@EventListener
		void failed(NodeFailed event) {
			if (!killed.contains(event.node().label())) {
				lost.incrementAndGet();
			}
		}

	}

}
