package io.rpcnet.internal.readiness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;
import reactor.core.Disposable;
import reactor.core.Disposables;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.ClusterProperties;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.internal.cluster.ClusterView;
import io.rpcnet.internal.cluster.MembershipSettingsReader;
import io.rpcnet.internal.cluster.OtherRegions;
import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.readiness.Majority.Minority;
import io.rpcnet.internal.settings.RelaxedName;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Decides whether this node is ready: it accepts calls, enough workers are available, and
 * each required contract is exported by a node. Nodes that are visible but cannot be
 * called do not count. The HTTP health endpoint and {@code rpcnet.Health} both use this
 * class, so that they agree.
 * <p>
 * A node stays ready for a moment after it loses sight of workers or contracts. Its own
 * state is not delayed: it is unready as soon as it drains, and when it accepts calls
 * again, only the current view counts. Thread-safe; no method blocks.
 * <p>
 * Other nodes still connect to an unready node, so that nodes which need each other do
 * not deadlock at the start.
 */
public final class ClusterReadiness implements SmartLifecycle, AutoCloseable {

	private final int minWorkers;

	private final Map<String, RelaxedName> required = new LinkedHashMap<>();

	private final Supplier<View> view;

	private final Duration gracePeriod;

	private final Damping damping;

	private final ReadinessLog log;

	private volatile @Nullable Majority majority;

	private volatile boolean majorityRequired;

	private volatile boolean running;

	private volatile Disposable firstJudgement = Disposables.disposed();

	private boolean accepting = true;

	/** How many nodes may be lost before the last judgement can change. */
	private int spare;

	ClusterReadiness(ClusterProperties.Readiness settings, NodeRole role, Supplier<View> view, LongSupplier clock) {
		MembershipSettingsReader.check(settings);
		this.minWorkers = (settings.minWorkers() != null) ? settings.minWorkers() : (role == NodeRole.DIRECTOR) ? 1 : 0;
		settings.requiredContracts().forEach((name) -> this.required.put(name, RelaxedName.of(name)));
		this.view = view;
		this.gracePeriod = settings.damping();
		this.damping = new Damping(this.gracePeriod, clock);
		this.log = new ReadinessLog(clock);
	}

	/**
	 * Create the readiness of a member, which depends on the cluster that it sees.
	 * @param clock the time in nanoseconds, from any origin
	 */
	public static ClusterReadiness of(ClusterMembership membership, Reachability reachability,
			ClusterProperties cluster, NodeProperties node, LongSupplier clock) {
		ClusterReadiness readiness = new ClusterReadiness(cluster.readiness(), node.role(),
				() -> View.of(membership, reachability), clock);
		// Damping starts with the change, not with the next health check
		membership.addListener((event) -> {
			if (event.node().id().equals(membership.self().id())) {
				readiness.changed(true);
			}
			else {
				readiness.otherChanged();
			}
		});
		reachability.addListener(readiness::otherChanged);
		return readiness;
	}

	/**
	 * Create the readiness of a node that is not a member of a cluster.
	 * @param contracts the names of the application's contracts that it exports
	 * @param cluster the properties, of which {@code readiness} is used
	 * @param node the properties of this node
	 * @return its readiness
	 */
	public static ClusterReadiness alone(Collection<String> contracts, ClusterProperties cluster, NodeProperties node) {
		int workers = (!contracts.isEmpty() && ClusterView.works(node.role())) ? 1 : 0;
		View itself = new View(NodeState.UP, workers, 1, () -> List.of(contracts), List.of(), OtherRegions.NONE);
		return new ClusterReadiness(cluster.readiness(), node.role(), () -> itself, System::nanoTime);
	}

	/**
	 * Set the source of what is known about partitions.
	 * @param majority the source
	 * @param required whether this node is unready while it is in the minority
	 */
	public void watch(Majority majority, boolean required) {
		this.majority = majority;
		this.majorityRequired = required;
		majority.addListener(() -> changed(false));
	}

	/**
	 * Return what this node sees if it is in the minority, otherwise null.
	 */
	public @Nullable Minority minority() {
		Majority watched = this.majority;
		return (watched != null) ? watched.minority() : null;
	}

	@Override
	public void close() {
		Majority watched = this.majority;
		if (watched != null) {
			watched.close();
		}
	}

	/**
	 * Set whether this node accepts calls. It is unready while it does not. Afterwards
	 * only the current view of the cluster counts, without damping.
	 * @param accepting whether it accepts calls, true by default
	 */
	public synchronized void setAccepting(boolean accepting) {
		this.accepting = accepting;
		this.damping.forget();
	}

	// A judgement looks at every node. With many workers, few changes need one
	private synchronized void otherChanged() {
		if (--this.spare < 0) {
			changed(false);
		}
	}

	private synchronized void changed(boolean itself) {
		if (itself) {
			this.damping.forget();
		}
		Judgement now = judge();
		if (now.ready() && !now.lacking().isEmpty()) {
			judgeIn(this.gracePeriod);
		}
	}

	// Logs the result in time even if no health check runs
	private Disposable judgeIn(Duration time) {
		return RpcScheduler.TIMERS.get().schedule(() -> {
			if (this.running) {
				judge();
			}
		}, time.toNanos(), TimeUnit.NANOSECONDS);
	}

	@Override
	public void start() {
		this.running = true;
		synchronized (this) {
			this.log.start();
		}
		this.firstJudgement = judgeIn(ReadinessLog.STARTING);
	}

	@Override
	public void stop() {
		this.running = false;
		this.firstJudgement.dispose();
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	/**
	 * Decide whether this node is ready now.
	 * @return the decision, with the numbers behind it
	 */
	public synchronized Judgement judge() {
		View now = this.view.get();
		NodeState state = (!this.accepting && now.state() == NodeState.UP) ? NodeState.DRAINING : now.state();
		Map<String, Integer> exporters = new LinkedHashMap<>();
		this.required.forEach((name, rough) -> exporters.put(name, now.exporters(rough)));
		List<String> lacking = lacking(now, exporters);
		boolean ready = damp(state, lacking.isEmpty());
		Minority minority = minority();
		if (minority != null && this.majorityRequired) {
			// Without damping, because a partition has already had time to end
			ready = false;
			lacking.add(0, minority.explanation());
		}
		Judgement judgement = new Judgement(ready, state, now.workersAvailable(), this.minWorkers, now.clusterSize(),
				exporters, lacking, now.unreachable(),
				(int) now.regions().all().stream().filter(OtherRegions.Region::connected).count());
		this.spare = (ready && lacking.isEmpty()) ? exporters.values()
			.stream()
			.map((count) -> count - 1)
			.reduce(now.workersAvailable() - this.minWorkers, Math::min) : 0;
		this.log.judged(judgement);
		return judgement;
	}

	private boolean damp(NodeState state, boolean enough) {
		if (state == NodeState.UP) {
			return this.damping.damp(enough);
		}
		this.damping.forget();
		return false;
	}

	private List<String> lacking(View now, Map<String, Integer> exporters) {
		List<String> lacking = new ArrayList<>();
		boolean elsewhere = now.regions().areConnected();
		if (now.workersAvailable() < this.minWorkers && (now.workersAvailable() > 0 || !elsewhere)) {
			lacking.add("Available workers: %d, but 'rpcnet.cluster.readiness.min-workers' requires %d"
				.formatted(now.workersAvailable(), this.minWorkers));
		}
		exporters.forEach((name, count) -> {
			if (count == 0 && !(elsewhere && now.regions().mayTake(name))) {
				lacking
					.add("No available node exports '%s', which 'rpcnet.cluster.readiness.required-contracts' requires"
						.formatted(name));
			}
		});
		return lacking;
	}

	/**
	 * The view of the cluster that readiness depends on.
	 *
	 * @param state the state of this node
	 * @param workersAvailable the number of workers that can be called
	 * @param clusterSize the number of nodes
	 * @param contracts the names of the contracts of each node that can be called
	 * @param unreachable the nodes that should be callable but are not, each with the
	 * reason
	 * @param regions the regions that take calls while this one has no worker
	 */
	record View(NodeState state, int workersAvailable, int clusterSize,
			Supplier<List<? extends Collection<String>>> contracts, List<String> unreachable, OtherRegions regions) {

		private static View of(ClusterMembership membership, Reachability reachability) {
			List<Node> nodes = membership.nodes().all();
			List<Node> callable = nodes.stream().filter(Node::isCallable).toList();
			return new View(membership.self().state(), reachability.among(membership.workers().all()).size(),
					nodes.size(),
					() -> reachability.among(callable)
						.stream()
						.map((node) -> node.contracts().stream().map(NodeContract::name).toList())
						.toList(),
					callable.stream().flatMap((node) -> obstacle(node, reachability)).toList(), reachability.regions());
		}

		private static Stream<String> obstacle(Node node, Reachability reachability) {
			String obstacle = reachability.obstacle(node);
			return (obstacle != null) ? Stream.of(Printable.text(node.label()) + " at " + obstacle) : Stream.empty();
		}

		private int exporters(RelaxedName contract) {
			return (int) this.contracts.get().stream().filter((names) -> !contract.among(names).isEmpty()).count();
		}

	}

	/**
	 * Whether this node is ready, and why.
	 *
	 * @param ready whether this node is ready
	 * @param state the state of this node
	 * @param workersAvailable the number of workers that can be called, including this
	 * node if it is one
	 * @param minWorkers the required number of workers
	 * @param clusterSize the number of nodes in any state, including this one
	 * @param requiredContracts the number of callable nodes for each required contract
	 * @param lacking what is missing, in sentences that name no node; not empty while
	 * damping keeps the node ready
	 * @param unreachable the nodes that should be callable but are not, each with its
	 * address and the reason; not to be shown in unauthenticated health checks
	 * @param otherRegions the number of connected regions that may take calls instead of
	 * workers of this one
	 */
	public record Judgement(boolean ready, NodeState state, int workersAvailable, int minWorkers, int clusterSize,
			Map<String, Integer> requiredContracts, List<String> lacking, List<String> unreachable, int otherRegions) {

		private static final int MAX_NAMED = 3;

		String explanation() {
			String missing = String.join(". ", this.lacking) + ".";
			if (this.unreachable.isEmpty()) {
				return missing;
			}
			String named = this.unreachable.stream().limit(MAX_NAMED).collect(Collectors.joining(" "));
			return "%s Nodes without a connection: %d. %s".formatted(missing, this.unreachable.size(), named);
		}

	}

}
