package io.rpcnet.internal.cluster;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

import reactor.core.publisher.Mono;

import io.rpcnet.TestProperties;
import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.ClusterProperties;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.internal.gossip.SimulatedNetwork;
import io.rpcnet.internal.net.HostAndPort;
import io.rpcnet.internal.readiness.ClusterReadiness;
import io.rpcnet.internal.readiness.Majority;
import io.rpcnet.internal.simulation.VirtualTime;

/**
 * The real membership and readiness of one node, in a simulated process.
 */
final class SimulatedMember {

	/** How many directors the members expect, to detect a partition. */
	static final int DIRECTORS = 5;

	private static final ClusterProperties PROPERTIES = TestProperties.bind(ClusterProperties.class,
			"rpcnet.cluster.startup-timeout=0s", "rpcnet.cluster.ssl.enabled=false",
			"rpcnet.cluster.readiness.min-workers=0", "rpcnet.cluster.readiness.damping=0s",
			"rpcnet.cluster.expected-size=" + DIRECTORS, "rpcnet.cluster.on-minority=out-of-service");

	private final VirtualTime.Process process = new VirtualTime.Process();

	private final ScaleCubeMembership membership;

	private ClusterReadiness readiness;

	SimulatedMember(String id, NodeRole role, HostAndPort address, List<HostAndPort> seeds, SimulatedNetwork network) {
		MembershipSettings settings = new MembershipSettings(new InetSocketAddress(address.host(), address.port()),
				false, null, null, seeds, List::of, null, PROPERTIES.startup(), PROPERTIES.startupTimeout(),
				PROPERTIES.namespace(), null);
		this.membership = new ScaleCubeMembership(settings,
				Node.builder(id, id).role(role).state(NodeState.STARTING).build(), List::of, (port) -> {
				}, (event) -> {
				}, (known) -> network.connect(this.process, known));
	}

	void start(Consumer<ClusterEvent> listener) {
		this.process.run(() -> {
			this.membership.addListener(listener);
			this.readiness = ClusterReadiness.of(this.membership, new Reachability(), PROPERTIES,
					TestProperties.bind(NodeProperties.class, "rpcnet.node.role=" + self().role()), VirtualTime::nanos);
			this.readiness.watch(Majority.of(PROPERTIES, this.membership, (event) -> {
			}, VirtualTime::nanos), true);
			this.membership.start();
		});
	}

	/** Request a report of nearly the largest size from another member. */
	void requestReport(SimulatedMember other, Runnable received) {
		byte[] report = new byte[16_000];
		new Random(1).nextBytes(report);
		other.membership.reportWith((peer, query) -> Mono.just(report));
		this.process.run(() -> this.membership.requestReport(other.self(), "").subscribe((content) -> received.run()));
	}

	void changeWeight(int weight) {
		this.process.run(() -> this.membership.changeWeight(weight));
	}

	/** Begin to drain, and return the time that a node allows for others to notice. */
	Duration drain() {
		this.process.run(() -> this.membership.changeState(NodeState.DRAINING));
		return this.membership.spreadTime();
	}

	void pause(Duration time) {
		this.process.occupy(time);
	}

	void leave() {
		this.process.run(() -> this.membership.stop(this.process::exit));
	}

	void kill() {
		this.process.run(this.membership::close);
		this.process.exit();
	}

	Node self() {
		return this.membership.self();
	}

	String address() {
		return self().gossipAddress();
	}

	List<Node> view() {
		return this.membership.nodes().all();
	}

	/** Return whether calls no longer wait for this member to join. */
	boolean hasJoined() {
		return this.membership.decided().toCompletableFuture().isDone();
	}

	long suspicions() {
		return this.membership.suspicions();
	}

	boolean isReady() {
		return this.readiness.judge().ready();
	}

	@Override
	public String toString() {
		return self().id();
	}

}
