package io.rpcnet.internal.readiness;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.ClusterProperties;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeJoined;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.PartitionBegan;
import io.rpcnet.cluster.PartitionEnded;
import io.rpcnet.internal.cluster.AttachedMembers;
import io.rpcnet.internal.cluster.CensusExchange;
import io.rpcnet.internal.cluster.EventDelivery;
import io.rpcnet.internal.cluster.metadata.Census;
import io.rpcnet.internal.readiness.ExpectedNodes.Loss;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Finds out whether this node sees a majority of the expected nodes. If it does not for
 * some seconds, a network partition has probably isolated it.
 * <p>
 * Nodes that have left are not expected until they return, so that a restart does not
 * count. Until a member has seen a majority, the cluster is still starting. A node that
 * joins learns both from the {@link Census} of each member. Thread-safe; no method
 * blocks.
 */
public final class Majority implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(ClusterMembership.class);

	private static final Duration GRACE_PERIOD = Duration.ofSeconds(5);

	private static final int MAX_NAMED = 10;

	private final int size;

	private final NodeRole role;

	private final ClusterMembership membership;

	private final Consumer<Object> publisher;

	private final EventDelivery delivery = new EventDelivery();

	private final LongSupplier clock;

	private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

	private final ExpectedNodes expected;

	/** Whether this node or another member has seen a majority. */
	private boolean formed;

	/** Whether this node has not seen a majority yet. */
	private boolean joining = true;

	private @Nullable Long outnumberedSince;

	private volatile @Nullable Minority minority;

	private volatile boolean closed;

	private Majority(ClusterProperties settings, ClusterMembership membership, Consumer<Object> publisher,
			LongSupplier clock) {
		this.size = settings.expectedSize();
		this.role = settings.expectedRole();
		this.expected = new ExpectedNodes(this.size);
		this.membership = membership;
		this.publisher = publisher;
		this.clock = clock;
	}

	/**
	 * Start to watch the cluster, if the settings specify how many nodes to expect.
	 * @param publisher receives {@link PartitionBegan} and {@link PartitionEnded}
	 * @param clock the time in nanoseconds, from any origin
	 */
	public static Majority of(ClusterProperties settings, ClusterMembership membership, Consumer<Object> publisher,
			LongSupplier clock) {
		Majority majority = new Majority(settings, membership, publisher, clock);
		if (settings.expectedSize() > 0) {
			membership.addListener(majority::changed);
			// A call during the start makes a node join early
			membership.nodes().all().forEach(majority::met);
			majority.judge();
		}
		return majority;
	}

	/**
	 * Return what this node sees if it is in the minority, otherwise null.
	 */
	public @Nullable Minority minority() {
		return this.minority;
	}

	void addListener(Runnable listener) {
		this.listeners.add(listener);
	}

	private void changed(ClusterEvent event) {
		// Workers that are attached to this node alone reveal nothing about the others
		if (AttachedMembers.isAttached(event.node())) {
			return;
		}
		if (isExpected(event.node())) {
			record(event);
		}
		if (event instanceof NodeJoined) {
			met(event.node());
		}
		judge();
	}

	private boolean isExpected(Node node) {
		return node.role() == this.role && !AttachedMembers.isAttached(node);
	}

	private List<Node> present() {
		return this.membership.nodes().all().stream().filter(this::isExpected).toList();
	}

	private synchronized void record(ClusterEvent event) {
		this.expected.changed(event, present());
	}

	private synchronized void met(Node member) {
		Census census = (this.membership instanceof CensusExchange exchange) ? exchange.censusOf(member) : null;
		if (census == null || census.role() != this.role || census.size() != this.size) {
			return;
		}
		this.expected.learn(census, present());
		this.formed = true;
		if (this.joining && this.minority == null) {
			// Adding all members of a large cluster takes time, so the wait starts again,
			// unless the member has already waited
			this.outnumberedSince = census.minority() ? this.clock.getAsLong() - GRACE_PERIOD.toNanos() : null;
		}
	}

	private void judge() {
		Object event = this.closed ? null : update();
		if (event != null) {
			this.listeners.forEach(Runnable::run);
			this.delivery.deliver(event, List.of(this.publisher));
		}
	}

	private synchronized @Nullable Object update() {
		Object event = count(present().size(), this.expected.count());
		if (this.formed && this.membership instanceof CensusExchange exchange) {
			exchange.offer(new Census(this.role, this.size, this.expected.count(), this.expected.lost(),
					this.minority != null));
		}
		return event;
	}

	private @Nullable Object count(int seen, int expected) {
		if (2 * seen > expected) {
			this.formed = true;
			this.joining = false;
			return end();
		}
		// If all have left gracefully, none is missing
		return (this.formed && expected > 0) ? begin(seen, expected) : end();
	}

	private @Nullable PartitionEnded end() {
		Long since = this.outnumberedSince;
		boolean reported = this.minority != null;
		this.outnumberedSince = null;
		this.minority = null;
		if (since == null || !reported) {
			return null;
		}
		Duration duration = Duration.ofNanos(this.clock.getAsLong() - since);
		logger.info("This node sees a majority of the {} again, after {} s", roles(), duration.toSeconds());
		return new PartitionEnded(duration);
	}

	private @Nullable PartitionBegan begin(int seen, int expected) {
		long now = this.clock.getAsLong();
		Long since = this.outnumberedSince;
		if (since == null) {
			this.outnumberedSince = now;
			RpcScheduler.BACKGROUND.get().schedule(this::judge, GRACE_PERIOD.toMillis() + 1, TimeUnit.MILLISECONDS);
			return null;
		}
		if (now - since < GRACE_PERIOD.toNanos()) {
			return null;
		}
		Minority before = this.minority;
		Instant began = (before != null) ? before.since() : Instant.now().minusNanos(now - since);
		this.minority = new Minority(roles(), seen, expected, began.truncatedTo(ChronoUnit.SECONDS));
		if (before != null) {
			return null;
		}
		logger.warn("{}. Missing: {}", this.minority.explanation(), missing());
		return new PartitionBegan(seen, expected, this.expected.lost());
	}

	private String missing() {
		List<Loss> losses = this.expected.losses();
		String named = losses.stream().limit(MAX_NAMED).map(Loss::describe).collect(Collectors.joining(", "));
		return (losses.size() > MAX_NAMED) ? named + " and %d more".formatted(losses.size() - MAX_NAMED) : named;
	}

	private String roles() {
		return this.role.name().toLowerCase(Locale.ROOT) + "s";
	}

	@Override
	public void close() {
		this.closed = true;
	}

	/**
	 * What a node in the minority sees.
	 *
	 * @param role the expected role, in the plural
	 * @param seen how many nodes of this role it sees
	 * @param expected how many it would see if none had failed
	 * @param since when it lost sight of the majority
	 */
	public record Minority(String role, int seen, int expected, Instant since) {

		/**
		 * Return what is wrong, in a sentence without a full stop that names no node.
		 */
		public String explanation() {
			return "This node sees only %d of %d %s, so it is probably isolated by a network partition"
				.formatted(this.seen, this.expected, this.role);
		}

	}

}
