package io.rpcnet.internal.balancer;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.connection.control.Attachment.Confirmation;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Spreads the connections of a client over the directors behind a load balancer. After a
 * restart, all connections lead to the director that was ready first. Like an attached
 * worker, the client then opens connections until one reaches another director, and that
 * connection replaces one of the old. One attempt runs at a time. Thread-safe.
 *
 * @see DirectorSearch
 */
final class DirectorSpreader {

	private final Collection<NodeConnection> connections;

	private final DirectorSearch search = new DirectorSearch();

	/** Whether a check is scheduled, or an attempt is running. */
	private boolean busy;

	/**
	 * Create the spreader.
	 * @param connections a live view of the connections to the directors
	 */
	DirectorSpreader(Collection<NodeConnection> connections) {
		this.connections = connections;
	}

	/** Check the connections soon, because a director has announced something. */
	synchronized void changed() {
		if (!this.busy) {
			this.busy = true;
			checkIn(DirectorSearch.FIRST_PAUSE);
		}
	}

	// With jitter, because all clients learn of a new director at the same time
	private void checkIn(Duration pause) {
		long millis = ThreadLocalRandom.current().nextLong(pause.toMillis() / 2, pause.toMillis() + 1);
		RpcScheduler.TIMERS.get().schedule(this::check, millis, TimeUnit.MILLISECONDS);
	}

	private synchronized void check() {
		List<NodeConnection> open = this.connections.stream().filter(NodeConnection::isUsable).toList();
		List<Confirmation> reached = open.stream().map(NodeConnection::announced).filter(Objects::nonNull).toList();
		// A connection that is not identified yet causes another check
		boolean known = !open.isEmpty() && reached.size() == open.size();
		OptionalInt next = known ? this.search.next(reached) : OptionalInt.empty();
		this.busy = next.isPresent();
		if (next.isPresent()) {
			Duration pause = this.search.pause();
			int workers = reached.get(next.getAsInt()).workers();
			// Calls would fail on a new director until the workers have attached to it
			open.get(next.getAsInt())
				.move((director) -> director.workers() >= workers && isUnreached(director))
				.subscribe(null, null, () -> checkIn(pause));
		}
	}

	private boolean isUnreached(Confirmation director) {
		return this.connections.stream()
			.map(NodeConnection::announced)
			.noneMatch((reached) -> reached != null && reached.director().equals(director.director()));
	}

}
