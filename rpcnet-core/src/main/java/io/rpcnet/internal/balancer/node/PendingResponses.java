package io.rpcnet.internal.balancer.node;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.connection.ClientConnection;

/**
 * The attempts that have waited for some time for a response over one connection. While
 * there are any, the connection is watched. If its node becomes unresponsive, they may be
 * sent to other nodes, and new calls avoid it until it responds again. Thread-safe.
 */
final class PendingResponses {

	private static final Logger logger = LoggerFactory.getLogger(PendingResponses.class);

	/**
	 * The node is unresponsive if it has sent nothing when so many checks have passed.
	 */
	private static final int PROBES = 7;

	private final ClientConnection socket;

	private final String node;

	private final @Nullable Duration maxWait;

	private final Runnable doubted;

	private final Runnable changed;

	private final Set<PendingResponse> waiting = ConcurrentHashMap.newKeySet();

	private final AtomicBoolean watched = new AtomicBoolean();

	private volatile boolean doubtful;

	private volatile boolean unresponsive;

	/** In nanoseconds of {@code System.nanoTime()}. */
	private long unresponsiveSince;

	private volatile int probes;

	/**
	 * Create an empty set.
	 * @param node the name of the node, for the log
	 * @param maxWait how long the node may be unresponsive before the connection is
	 * closed, or null for as long as the connection allows
	 * @param doubted is run when the node might be about to become unresponsive
	 * @param changed is run when the node has become unresponsive, or responds again
	 */
	PendingResponses(ClientConnection socket, String node, @Nullable Duration maxWait, Runnable doubted,
			Runnable changed) {
		this.socket = socket;
		this.node = node;
		this.maxWait = maxWait;
		this.doubted = doubted;
		this.changed = changed;
	}

	/** Return whether the node might be about to become unresponsive. */
	boolean isDoubtful() {
		return this.doubtful;
	}

	boolean isUnresponsive() {
		return this.unresponsive;
	}

	void add(PendingResponse response) {
		this.waiting.add(response);
		watch();
	}

	void remove(PendingResponse ended) {
		this.waiting.remove(ended);
	}

	/** Find out whether the node responds, although no attempt waits for it. */
	void probe() {
		this.probes = PROBES;
		watch();
	}

	private void watch() {
		if (this.watched.compareAndSet(false, true)) {
			this.socket.watchResponsiveness(this::check);
		}
	}

	private boolean check(boolean doubtful, boolean unresponsive) {
		boolean doubted = doubtful && !this.doubtful;
		boolean changed = (this.doubtful && !doubtful) || this.unresponsive != unresponsive;
		this.doubtful = doubtful;
		if (doubted) {
			this.doubted.run();
		}
		if (this.unresponsive != unresponsive) {
			this.unresponsive = unresponsive;
			this.unresponsiveSince = System.nanoTime() - ClientConnection.UNRESPONSIVE_AFTER.toNanos();
			logger.info(unresponsive ? "Node {} is unresponsive: calls go to other nodes until it responds"
					: "Node {} is responding again", this.node);
		}
		if (changed) {
			this.changed.run();
		}
		this.waiting.removeIf((response) -> !response.isWaiting());
		if (unresponsive && this.maxWait != null
				&& System.nanoTime() - this.unresponsiveSince >= this.maxWait.toNanos()) {
			this.socket.dispose();
			return false;
		}
		if (unresponsive) {
			this.waiting.forEach(PendingResponse::nodeIsUnresponsive);
			return true;
		}
		if (!this.waiting.isEmpty() || --this.probes > 0) {
			return true;
		}
		this.watched.set(false);
		// An attempt may have been added meanwhile
		return !this.waiting.isEmpty() && this.watched.compareAndSet(false, true);
	}

}
