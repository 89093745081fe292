package io.rpcnet.benchmarks.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import reactor.core.publisher.Mono;

import io.rpcnet.benchmarks.harness.ClusterCalls;
import io.rpcnet.benchmarks.harness.Completion;
import io.rpcnet.benchmarks.harness.LocalCluster;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.cluster.Node;

/**
 * Calls workers, and directors that pass the call on. All kinds of calls are equally
 * frequent with both methods. Behind a balancer, directors forward all calls.
 */
final class ChaosCalls extends ClusterCalls {

	/** Of so many calls one is slow. */
	private static final int SLOW = 5;

	private static final int SLOW_MILLIS = 200;

	private static final int ONE_WAY_EVERY = 7;

	private final ChaosWork.OfWorker workers;

	private final Set<Integer> returned = ConcurrentHashMap.newKeySet();

	private final List<ChaosWork> targets;

	private final AtomicInteger ids = new AtomicInteger();

	/** The application that makes the calls, if it is not the member of the cluster. */
	private final @Nullable ConfigurableApplicationContext outside;

	/**
	 * Join a cluster.
	 * @param settings settings of applications that call
	 * @param directors the address of the balancer in front of the directors, for an
	 * application outside the cluster; null to call as a member
	 */
	ChaosCalls(LocalCluster cluster, List<String> settings, @Nullable String directors) {
		super(Application.class, cluster, settings);
		if (directors == null) {
			this.outside = null;
			this.workers = client(ChaosWork.OfWorker.class);
			this.targets = List.of(this.workers, client(ChaosWork.OfDirector.class));
			return;
		}
		List<String> all = new ArrayList<>(settings);
		all.addAll(List.of("--spring.main.banner-mode=off", "--logging.level.root=WARN", "--spring.jmx.enabled=false",
				"--spring.grpc.server.enabled=false", "--rpcnet.cluster.enabled=false",
				"--rpcnet.client.directors=" + directors));
		this.outside = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.run(all.toArray(String[]::new));
		this.workers = this.outside.getBean(ChaosWork.OfWorker.class);
		this.targets = List.of(this.workers);
	}

	@Override
	public void close() {
		if (this.outside != null) {
			this.outside.close();
		}
		super.close();
	}

	int newId() {
		return this.ids.getAndIncrement();
	}

	static boolean isIdempotent(int id) {
		return id % 2 == 0;
	}

	/**
	 * Make a call. Its id decides about the method, the node and the time that it takes.
	 * @param id a new id
	 * @param completion hears how the call ended
	 */
	void call(int id, Completion completion) {
		ChaosWork target = this.targets.get(id / 2 % this.targets.size());
		int millis = (id % SLOW == 0) ? SLOW_MILLIS : 0;
		Mono<Integer> answer = isIdempotent(id) ? target.idempotent(id, millis) : target.other(id, millis);
		answer.subscribe(completion::succeeded, completion::failed);
		if (id % ONE_WAY_EVERY == 0) {
			this.workers.oneWay(~id, millis).subscribe(null, (unsent) -> {
			}, () -> this.returned.add(~id));
		}
	}

	/** Return whether an id is that of a one-way call, which accompanies another call. */
	static boolean isOneWay(int id) {
		return id < 0;
	}

	/**
	 * Check the one-way calls.
	 * @param executions how often each call was executed
	 */
	ChaosReport.Promise oneWayPromise(Map<Integer, Integer> executions) {
		long missing = this.returned.stream().filter((id) -> !executions.containsKey(id)).count();
		long repeated = this.returned.stream().filter((id) -> executions.getOrDefault(id, 0) > 1).count();
		long reported = (this.outside != null) ? droppedOneWayCalls(this.outside) : droppedOneWayCalls();
		return new ChaosReport.Promise("each one-way call is executed once, or reported",
				!this.returned.isEmpty() && repeated == 0 && missing <= reported,
				"of %d, %d ran twice, %d never ran, and %d were reported".formatted(this.returned.size(), repeated,
						missing, reported));
	}

	/**
	 * Return the id of a process.
	 * @param label the label of a node that is up
	 * @return its id, which another process with this label does not have
	 */
	String processOf(String label) {
		return named(label).map(Node::id).findFirst().orElseThrow();
	}

	/**
	 * Wait until no member is left of a process that was killed.
	 * @param label its label
	 * @param process its id
	 * @param maxWait how long to wait at most
	 * @throws InterruptedException if the thread is interrupted
	 */
	void awaitEnd(String label, String process, Duration maxWait) throws InterruptedException {
		await(() -> named(label).map(Node::id).noneMatch(process::equals), maxWait,
				"the killed process of %s to leave the cluster".formatted(label));
	}

	private Stream<Node> named(String label) {
		return members().stream().filter((node) -> node.label().equals(label));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = { ChaosWork.OfWorker.class, ChaosWork.OfDirector.class })
	static class Application {

	}

}
