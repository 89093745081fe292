package io.rpcnet.internal.cluster;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.scalecube.cluster.transport.api.Message;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.Node;
import io.rpcnet.internal.gossip.MalformedMessageException;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.internal.net.AdvertisedAddress;
import io.rpcnet.internal.net.ConnectFailures;
import io.rpcnet.internal.net.HostAndPort;

/**
 * Sends SYNC to the seeds: twice a second while this node is alone, and later every two
 * seconds to those that are not members, so that a partitioned cluster merges again.
 * Names are resolved each time.
 * <p>
 * The response to each SYNC is the whole member list, and a headless service makes every
 * member a seed. So only three random addresses get one, and twice as many in each
 * further round that this node stays alone.
 */
final class SeedJoiner {

	private static final Logger logger = LoggerFactory.getLogger(ClusterMembership.class);

	private static final int ROUNDS_BETWEEN_MERGES = 4;

	private static final int ROUNDS_BEFORE_WARNING = 10;

	/**
	 * How long calls wait for the first lookup, which is slow if a name server is down.
	 */
	private static final int ROUNDS_FOR_LOOKUP = 60;

	/** How many addresses of seeds get a SYNC in one round, at first. */
	private static final int FIRST_SEEDS = 3;

	private static final int MAX_DOUBLINGS = 10;

	private final List<HostAndPort> seeds;

	private final MembershipSettings settings;

	private final ContactPoints contacts;

	private final GossipListener listener;

	private final ClusterView view;

	private final Supplier<Message> sync;

	private final SeedStates states;

	private final StartupWarnings warnings = StartupWarnings.current();

	private final Set<Object> pending = ConcurrentHashMap.newKeySet();

	/** The seeds whose first lookup has ended. */
	private final Set<HostAndPort> lookedUp = ConcurrentHashMap.newKeySet();

	/** Completes when each running member has had a turn to contact its seeds. */
	private final Sinks.Empty<Void> mergeInterval = Sinks.empty();

	private int round;

	/** The rounds in which the seeds could have responded. */
	private int roundsWaited;

	private int roundsAlone;

	private volatile boolean sending;

	private volatile boolean metOthers;

	/** Whether this node has seen another member, which may have left since. */
	private volatile boolean joined;

	private volatile boolean closed;

	/**
	 * Create a joiner, which sends nothing before {@link #sendSync()}.
	 * @param contacts the addresses that get a SYNC
	 * @param listener this node's listener, which never gets a SYNC
	 * @param view the nodes that are already known
	 * @param sync returns the SYNC message
	 */
	SeedJoiner(ContactPoints contacts, GossipListener listener, ClusterView view, Supplier<Message> sync) {
		this.seeds = contacts.announce(listener.bound());
		this.settings = contacts.settings();
		this.contacts = contacts;
		this.listener = listener;
		this.view = view;
		this.sync = sync;
		this.states = new SeedStates(this.seeds);
		view.firstOther().thenRun(() -> {
			this.joined = true;
			this.states.stopWaiting();
		});
		if (!isLooking()) {
			this.states.stopWaiting();
		}
		this.listener.transport().onLoss((address, cause) -> this.states.failed(address, obstacle(cause)));
	}

	/**
	 * Return whether any seed may be another node, which is also true if it cannot be
	 * looked up.
	 */
	CompletableFuture<Boolean> hasOthers() {
		return this.seeds.stream()
			.filter((seed) -> !seed.toString().equals(this.listener.transport().address()))
			.map((seed) -> this.listener.transport()
				.resolve(seed)
				.handle((addresses, failure) -> failure != null || !addresses.stream().allMatch(this::isSelf)))
			.reduce(CompletableFuture.completedFuture(false),
					(some, more) -> some.thenCombine(more, Boolean::logicalOr));
	}

	/**
	 * Return a future that completes when another member is found, or none is to be
	 * expected.
	 */
	CompletionStage<Void> decided() {
		return this.states.decided();
	}

	/**
	 * Return a signal for when this node turns out to have no cluster to join, because no
	 * seed is another node. It never completes otherwise. A node that is the only seed
	 * first gives running members the time to send it their SYNC.
	 */
	Mono<Void> nothingToJoin() {
		return !isLooking() ? Mono.empty() : Mono.fromFuture(decided().toCompletableFuture(), true)
			.and(this.mergeInterval.asMono())
			.then(Mono.defer(() -> (this.view.isAlone() && this.states.isEmpty()) ? Mono.empty() : Mono.never()));
	}

	boolean isSeed(String address) {
		return this.states.contains(address);
	}

	private boolean isLooking() {
		return !this.seeds.isEmpty() || !this.settings.earlier().addresses().isEmpty();
	}

	/**
	 * Return the problem of each seed, as {@link Joining#obstacle()} does.
	 */
	@Nullable String describeSeeds() {
		if (!isLooking()) {
			return null;
		}
		String namespace = this.listener.knownMembers().foreignNamespace();
		return this.states
			.describe((namespace != null)
					? ("belongs to the namespace '%s', but this node uses a different "
							+ "namespace: check 'rpcnet.cluster.namespace'.")
						.formatted(namespace)
					: "does not respond.");
	}

	/**
	 * Run one round. To be called twice a second, on one thread.
	 */
	void sendSync() {
		if (this.closed) {
			return;
		}
		boolean alone = this.view.isAlone();
		if (this.roundsWaited == ROUNDS_BEFORE_WARNING && !this.joined && this.sending && !this.seeds.isEmpty()) {
			logger.warn("No seed in 'rpcnet.cluster.seeds' {} has responded yet. This node "
					+ "is running alone and keeps trying to join. {}", this.seeds, describeSeeds());
		}
		if (this.roundsWaited == ROUNDS_BEFORE_WARNING || this.listener.knownMembers().foreignNamespace() != null) {
			this.states.stopWaiting();
		}
		if (alone || this.round % ROUNDS_BETWEEN_MERGES == 0) {
			Set<String> members = this.view.members().stream().map(Node::gossipAddress).collect(Collectors.toSet());
			AtomicInteger budget = new AtomicInteger(FIRST_SEEDS << (alone ? this.roundsAlone : 0));
			ContactPoints.shuffled(this.seeds).forEach((seed) -> sendSync(seed, members, budget));
			sendSyncToEarlier(members);
		}
		this.roundsAlone = alone ? Math.min(MAX_DOUBLINGS, this.roundsAlone + 1) : 0;
		if (this.round == 2 * ROUNDS_BETWEEN_MERGES) {
			this.mergeInterval.tryEmitEmpty();
		}
		if (this.round++ >= ROUNDS_FOR_LOOKUP || this.lookedUp.containsAll(this.seeds)) {
			this.roundsWaited++;
		}
	}

	private void sendSyncToEarlier(Set<String> members) {
		this.contacts.someEarlier()
			.forEach((address) -> this.listener.transport()
				.resolve(address)
				.thenAccept((found) -> strangers(found, members).forEach(this::sendSync)));
	}

	private void sendSync(HostAndPort seed, Set<String> members, AtomicInteger budget) {
		if (!this.pending.add(seed)) {
			return;
		}
		this.listener.transport().resolve(seed).whenComplete((addresses, failure) -> {
			this.pending.remove(seed);
			this.lookedUp.add(seed);
			if (failure != null) {
				this.sending = true;
				this.states.unknown(seed);
				logger.debug("Seed {} cannot be resolved: {}", seed, failure.getMessage());
			}
			else {
				List<InetSocketAddress> others = strangers(addresses, members);
				this.states.found(seed, others.stream().map(SeedJoiner::text).toList());
				ContactPoints.shuffled(others)
					.stream()
					.filter((address) -> !this.pending.contains(text(address)) && budget.getAndDecrement() > 0)
					.forEach(this::sendSync);
			}
		});
	}

	// Members first, because the test for this node may list all network interfaces
	private List<InetSocketAddress> strangers(List<InetSocketAddress> addresses, Set<String> members) {
		return addresses.stream().filter((address) -> !members.contains(text(address)) && !isSelf(address)).toList();
	}

	private static String text(InetSocketAddress address) {
		return HostAndPort.of(address).toString();
	}

	private void sendSync(InetSocketAddress address) {
		this.sending = true;
		if (!this.metOthers && !isLocal(address.getAddress())) {
			this.metOthers = true;
			this.warnings.run(() -> warnIfUnreachable(address.getAddress()));
		}
		String target = text(address);
		if (!this.pending.add(target)) {
			return;
		}
		this.listener.transport()
			.send(target, this.sync.get())
			.doFinally((signal) -> this.pending.remove(target))
			.doOnSuccess((sent) -> this.states.syncSent(target))
			.subscribe(null,
					(ex) -> logger.debug("Seed {} cannot be reached: {}", target, Printable.text(ex.getMessage())));
	}

	private String obstacle(@Nullable Throwable cause) {
		if (cause instanceof MalformedMessageException) {
			return "does not use the gossip protocol: is this the RPC port? The gossip port is 7946 by default.";
		}
		if (cause != null && !(cause instanceof ClosedChannelException)) {
			return ConnectFailures.of(cause);
		}
		return (this.settings.tls() != null) ? "closed the connection: does it run without TLS? This node uses TLS."
				: "closed the connection: does it use TLS? This node does not, because 'rpcnet.cluster.ssl.enabled' is false.";
	}

	private void warnIfUnreachable(InetAddress seed) {
		Node self = this.view.self();
		AdvertisedAddress.warnIfUnreachable(seed, self.gossipAddress(), "rpcnet.cluster");
		if (self.rpcAddress() != null) {
			AdvertisedAddress.warnIfUnreachable(seed, self.rpcAddress(), "rpcnet.server");
		}
	}

	private boolean isSelf(InetSocketAddress address) {
		if (address.getPort() != this.listener.bound().getPort()) {
			return false;
		}
		InetAddress listening = this.listener.bound().getAddress();
		return listening.equals(address.getAddress())
				|| (listening.isAnyLocalAddress() && isLocal(address.getAddress()));
	}

	private static boolean isLocal(InetAddress address) {
		try {
			return address.isAnyLocalAddress() || address.isLoopbackAddress()
					|| NetworkInterface.getByInetAddress(address) != null;
		}
		catch (SocketException ex) {
			// A SYNC to this node does no harm, because the transport
			// drops its own messages
			return false;
		}
	}

	/**
	 * Stop sending. The schedule itself ends with the event loop, which may have ended
	 * before.
	 */
	void close() {
		this.closed = true;
	}

}
