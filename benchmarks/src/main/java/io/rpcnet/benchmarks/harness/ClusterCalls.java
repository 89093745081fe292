package io.rpcnet.benchmarks.harness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeRegistry;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.tls.RpcCertificates;

/**
 * A member of a cluster that runs in this JVM, hosts nothing and calls the others.
 */
public abstract class ClusterCalls implements AutoCloseable {

	private final ConfigurableApplicationContext context;

	/**
	 * Join a cluster.
	 * @param application the application, which imports the clients
	 * @param cluster the cluster
	 * @param settings settings of this member
	 */
	public ClusterCalls(Class<?> application, LocalCluster cluster, List<String> settings) {
		List<String> all = new ArrayList<>(List.of("--spring.main.banner-mode=off", "--logging.level.root=WARN",
				"--spring.jmx.enabled=false", "--spring.grpc.server.enabled=false", "--rpcnet.node.role=client",
				"--rpcnet.node.label=load", "--rpcnet.cluster.seeds=" + cluster.seeds(), "--rpcnet.cluster.port=0"));
		all.addAll(cluster.membership());
		all.addAll(settings);
		this.context = new SpringApplicationBuilder(application).web(WebApplicationType.NONE)
			.run(all.toArray(String[]::new));
	}

	protected final <T> T client(Class<T> contract) {
		return this.context.getBean(contract);
	}

	/**
	 * Read the files of this member's certificates again.
	 */
	public final void reload() {
		this.context.getBean(RpcCertificates.class).reload();
	}

	/**
	 * Wait until nodes are up, as this member sees them.
	 * @param labels the labels of the nodes
	 * @param maxWait how long to wait at most
	 * @throws InterruptedException if the thread is interrupted
	 */
	public final void await(List<String> labels, Duration maxWait) throws InterruptedException {
		await(() -> up().containsAll(labels), maxWait, labels + " to join; there are " + up());
	}

	private List<String> up() {
		return members().stream().filter((node) -> node.state() == NodeState.UP).map(Node::label).toList();
	}

	/**
	 * Return the cluster as this member sees it.
	 * @return all members, in any state
	 */
	protected final List<Node> members() {
		return this.context.getBean(NodeRegistry.class).all();
	}

	/**
	 * Return how many one-way calls of this client have failed after they had returned.
	 */
	public long droppedOneWayCalls() {
		return droppedOneWayCalls(this.context);
	}

	protected static long droppedOneWayCalls(ConfigurableApplicationContext client) {
		return (long) client.getBean(MeterRegistry.class)
			.find("rpc.oneway.dropped")
			.counters()
			.stream()
			.mapToDouble(Counter::count)
			.sum();
	}

	public static void await(BooleanSupplier condition, Duration maxWait, String what) throws InterruptedException {
		long end = System.nanoTime() + maxWait.toNanos();
		while (!condition.getAsBoolean()) {
			if (System.nanoTime() > end) {
				throw new IllegalStateException("waited %d s for %s".formatted(maxWait.toSeconds(), what));
			}
			TimeUnit.MILLISECONDS.sleep(20);
		}
	}

	@Override
	public void close() {
		this.context.close();
	}

}
