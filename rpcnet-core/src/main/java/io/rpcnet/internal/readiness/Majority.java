package io.rpcnet.internal.readiness;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.ClusterProperties;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeFailed;
import io.rpcnet.cluster.NodeJoined;
import io.rpcnet.cluster.NodeLeft;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.PartitionBegan;
import io.rpcnet.cluster.PartitionEnded;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.cluster.AttachedMembers;
import io.rpcnet.internal.log.Printable;

/**
 * Finds out whether this node sees a majority of the expected nodes. If it does not for
 * some seconds, it is probably cut off from the others.
 * <p>
 * Nodes that have left are not expected until they return, so that a restart does not
 * count. Before this node has seen a majority for the first time, the cluster is still
 * starting. Thread-safe; no method blocks.
 */
public final class Majority implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(ClusterMembership.class);

	private static final Duration PATIENCE = Duration.ofSeconds(5);

	private static final int MOST_NAMED = 10;

	private final int size;

	private final NodeRole role;

	private final ClusterMembership membership;

	private final Consumer<Object> publisher;

	private final LongSupplier clock;

	private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

	// Both by id, the oldest first
	private final Map<String, Loss> lost = new LinkedHashMap<>();

	private final Map<String, Node> left = new LinkedHashMap<>();

	private boolean formed;

	private @Nullable Long outnumberedSince;

	private volatile @Nullable Minority minority;

	private volatile boolean closed;

	private Majority(ClusterProperties settings, ClusterMembership membership, Consumer<Object> publisher,
			LongSupplier clock) {
		this.size = settings.expectedSize();
		this.role = settings.expectedRole();
		this.membership = membership;
		this.publisher = publisher;
		this.clock = clock;
	}

	/**
	 * Start to watch the cluster, if the settings say how many nodes to expect.
	 * @param publisher receives {@link PartitionBegan} and {@link PartitionEnded}
	 * @param clock the time in nanoseconds, from any origin
	 */
	public static Majority of(ClusterProperties settings, ClusterMembership membership, Consumer<Object> publisher,
			LongSupplier clock) {
		Majority majority = new Majority(settings, membership, publisher, clock);
		if (settings.expectedSize() > 0) {
			membership.addListener(majority::changed);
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
		if (isExpected(event.node())) {
			record(event);
		}
		judge();
	}

	// Workers that are attached to this node alone say nothing about the others
	private boolean isExpected(Node node) {
		return node.role() == this.role && !AttachedMembers.isAttached(node);
	}

	private synchronized void record(ClusterEvent event) {
		Node node = event.node();
		if (event instanceof NodeFailed) {
			this.lost.put(node.id(), new Loss(node, Instant.now().truncatedTo(ChronoUnit.SECONDS)));
		}
		else if (event instanceof NodeLeft) {
			this.left.put(node.id(), node);
		}
		else if (event instanceof NodeJoined && !this.lost.values().removeIf((loss) -> isSame(loss.node, node))
				&& !this.left.values().removeIf((leaver) -> isSame(leaver, node))) {
			removeOldest(this.left);
		}
	}

	// A process that was restarted has a new id
	private static boolean isSame(Node before, Node now) {
		return before.id().equals(now.id()) || before.label().equals(now.label())
				|| before.gossipAddress().equals(now.gossipAddress());
	}

	private static void removeOldest(Map<String, ?> nodes) {
		Iterator<String> ids = nodes.keySet().iterator();
		if (ids.hasNext()) {
			ids.next();
			ids.remove();
		}
	}

	private void judge() {
		Object event = this.closed ? null : update();
		if (event != null) {
			this.listeners.forEach(Runnable::run);
			try {
				this.publisher.accept(event);
			}
			catch (RuntimeException ex) {
				logger.warn("A listener failed to handle {}", Printable.text(event), UserCodeErrors.logged(ex));
			}
		}
	}

	private synchronized @Nullable Object update() {
		int seen = (int) this.membership.nodes().all().stream().filter(this::isExpected).count();
		// Others have taken the place of those that left
		while (this.left.size() > Math.max(0, this.size - seen)) {
			removeOldest(this.left);
		}
		int expected = this.size - this.left.size();
		if (2 * seen > expected) {
			this.formed = true;
			return end();
		}
		return this.formed ? begin(seen, expected) : null;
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
			Schedulers.boundedElastic().schedule(this::judge, PATIENCE.toMillis() + 1, TimeUnit.MILLISECONDS);
			return null;
		}
		if (now - since < PATIENCE.toNanos()) {
			return null;
		}
		Minority before = this.minority;
		Instant began = (before != null) ? before.since() : Instant.now().minusNanos(now - since);
		this.minority = new Minority(roles(), seen, expected, began.truncatedTo(ChronoUnit.SECONDS));
		if (before != null) {
			return null;
		}
		logger.warn("{}. Missing: {}", this.minority.explanation(), missing());
		return new PartitionBegan(seen, expected, this.lost.values().stream().map(Loss::node).toList());
	}

	private String missing() {
		String named = this.lost.values()
			.stream()
			.limit(MOST_NAMED)
			.map((loss) -> "%s since %s".formatted(Printable.text(loss.node.label()), loss.time))
			.collect(Collectors.joining(", "));
		return (this.lost.size() > MOST_NAMED) ? named + " and %d more".formatted(this.lost.size() - MOST_NAMED)
				: named;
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
			return "This node sees only %d of %d %s, so it is probably cut off from the others".formatted(this.seen,
					this.expected, this.role);
		}

	}

	private record Loss(Node node, Instant time) {

	}

}
