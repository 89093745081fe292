package io.rpcnet.internal.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeFailed;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.internal.gossip.SimulatedNetwork;
import io.rpcnet.internal.net.HostAndPort;
import io.rpcnet.internal.simulation.SimulatedJdk;
import io.rpcnet.internal.simulation.VirtualTime;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Members on a {@link SimulatedNetwork}. Whenever time passes, it checks that no member
 * has reported a live, reachable member as failed, and that none has logged an error.
 */
final class SimulatedCluster {

	/** The first two members, which are directors. */
	static final List<HostAndPort> TWO_SEEDS = List.of(address(0), address(1));

	static final List<HostAndPort> ALL_SEEDS = List.of(SimulatedNetwork.ALL_MEMBERS);

	private static final Duration STEP = Duration.ofMillis(100);

	// One of 1,000 members needs over eight minutes to probe all others
	private static final Duration MAX_WAIT = Duration.ofMinutes(15);

	private final SimulatedNetwork network = new SimulatedNetwork();

	private final List<SimulatedMember> members = new ArrayList<>();

	private final Set<String> killed = new HashSet<>();

	private final List<String> falseRemovals = new ArrayList<>();

	private final List<HostAndPort> seeds;

	/** The addresses of the members that are cut off from the others. */
	private Set<String> separated = Set.of();

	private int started;

	/**
	 * Form a cluster, with five joins a second, and wait until it is at rest.
	 * @param seed determines all random choices
	 * @param size the number of members
	 * @param seeds the addresses through which members join
	 */
	SimulatedCluster(long seed, int size, List<HostAndPort> seeds) {
		VirtualTime.reset(seed);
		SimulatedJdk.takeErrors();
		this.seeds = seeds;
		while (this.started < size) {
			join();
			pass(Duration.ofMillis(VirtualTime.random().nextInt(400)));
		}
		awaitEqualViews();
		pass(Duration.ofSeconds(10));
	}

	private static HostAndPort address(int number) {
		return new HostAndPort("127.1.%d.%d".formatted(number / 250, 1 + number % 250), 7946);
	}

	SimulatedNetwork network() {
		return this.network;
	}

	/** Return the running members, the oldest first. */
	List<SimulatedMember> members() {
		return List.copyOf(this.members);
	}

	List<SimulatedMember> randomMembers(int count) {
		List<SimulatedMember> shuffled = new ArrayList<>(this.members);
		SimulatedJdk.shuffle(shuffled);
		return shuffled.subList(0, count);
	}

	SimulatedMember join() {
		return join((this.started < SimulatedMember.DIRECTORS) ? NodeRole.DIRECTOR : NodeRole.WORKER);
	}

	SimulatedMember join(NodeRole role) {
		return start(role, address(this.started));
	}

	/** Start a member at the address of one that has exited. */
	SimulatedMember restart(SimulatedMember exited) {
		return start(exited.self().role(), HostAndPort.parse(exited.address()));
	}

	private SimulatedMember start(NodeRole role, HostAndPort address) {
		SimulatedMember member = new SimulatedMember("member-" + this.started++, role, address, this.seeds,
				this.network);
		member.start((event) -> check(member, event));
		this.members.add(member);
		return member;
	}

	private void check(SimulatedMember observer, ClusterEvent event) {
		Node node = event.node();
		if (event instanceof NodeFailed && !this.killed.contains(node.id())
				&& isSameSide(observer.address(), node.gossipAddress())) {
			this.falseRemovals.add("%s removed %s at %d ms".formatted(observer, node.id(), millis()));
		}
	}

	private boolean isSameSide(String one, String other) {
		return this.separated.contains(one) == this.separated.contains(other);
	}

	void leave(SimulatedMember member) {
		this.members.remove(member);
		member.leave();
	}

	void kill(SimulatedMember member) {
		this.members.remove(member);
		this.killed.add(member.self().id());
		member.kill();
	}

	/** Drop the messages between some members and the others, in these directions. */
	void separate(List<SimulatedMember> some, Direction dropped) {
		Set<String> addresses = some.stream().map(SimulatedMember::address).collect(Collectors.toSet());
		this.separated = addresses;
		Direction passing = (dropped == Direction.INBOUND) ? Direction.OUTBOUND : Direction.INBOUND;
		this.network.cut((from, to) -> !isSameSide(from, to) && (dropped == Direction.BOTH
				|| passing != (addresses.contains(from) ? Direction.OUTBOUND : Direction.INBOUND)));
	}

	void heal() {
		separate(List.of(), Direction.BOTH);
	}

	void pass(Duration time) {
		VirtualTime.pass(time);
		assertThat(this.falseRemovals).as("false removals").isEmpty();
		assertThat(SimulatedJdk.takeErrors()).as("logged errors").isEmpty();
	}

	/**
	 * Wait until each member has the current descriptions of exactly the members on its
	 * side.
	 * @return the time that this took
	 */
	Duration awaitEqualViews() {
		return await("equal views", () -> hasEqualViews(true) && hasEqualViews(false));
	}

	private boolean hasEqualViews(boolean separated) {
		List<SimulatedMember> side = this.members.stream()
			.filter((member) -> this.separated.contains(member.address()) == separated)
			.toList();
		List<Node> nodes = side.stream().map(SimulatedMember::self).sorted(Comparator.comparing(Node::label)).toList();
		return side.stream().allMatch((member) -> member.view().size() == nodes.size())
				&& side.stream().allMatch((member) -> member.view().equals(nodes));
	}

	List<SimulatedMember> unready() {
		return this.members.stream().filter((member) -> !member.isReady()).toList();
	}

	Duration await(String description, BooleanSupplier condition) {
		Duration waited = Duration.ZERO;
		while (!condition.getAsBoolean()) {
			assertThat(waited).as("the wait for %s at %d ms", description, millis()).isLessThan(MAX_WAIT);
			pass(STEP);
			waited = waited.plus(STEP);
		}
		return waited;
	}

	private static long millis() {
		return Duration.ofNanos(VirtualTime.nanos()).toMillis();
	}

	/** The direction of messages, as seen by the separated members. */
	enum Direction {

		INBOUND, OUTBOUND, BOTH

	}

}
