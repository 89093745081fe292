package io.rpcnet.internal.connection.control;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.frame.FrameConnection;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Tells connected clients that this node drains, including those that connect during the
 * drain. Also asks single clients to replace their connection. Only clients that ask in
 * SETUP get any. Thread-safe.
 *
 * @see DrainNotice
 */
public final class DrainNotices {

	/**
	 * How long a drain waits for an unresponsive client, unless this node is attached to
	 * it, or the client makes one-way calls, which no caller would send again.
	 */
	private static final Duration MAX_WAIT = Duration.ofSeconds(2);

	/** How long a drained node still receives requests, in order to reject them. */
	private static final Duration MAX_UPLOAD = Duration.ofSeconds(8);

	/** Marks a connection that was told of no drain yet. */
	private static final Supplier<Duration> NONE = () -> Duration.ZERO;

	/** The connections that get notices, each with the last drain it was told of. */
	private final Map<Client, Supplier<Duration>> clients = new ConcurrentHashMap<>();

	private volatile @Nullable Supplier<Duration> left;

	/**
	 * Send notices to all clients that accept them, and to those that connect later.
	 * @param left returns the time left until connections are closed
	 * @return reports whether the connected clients have received the notice, so that
	 * their last requests have arrived. For one thread at a time
	 */
	public BooleanSupplier begin(Supplier<Duration> left) {
		// Set this before reading the connections. add() does the reverse, so that no
		// connection is missed
		this.left = left;
		List<Client> told = List.copyOf(this.clients.keySet());
		told.forEach((client) -> tell(client, left));
		List<Receipt> missing = told.stream().map(Receipt::new).collect(Collectors.toCollection(ArrayList::new));
		return () -> {
			missing.removeIf(Receipt::isSettled);
			return missing.isEmpty();
		};
	}

	/**
	 * Wait until the clients that make one-way calls have stopped sending, so that each
	 * of their requests is answered before the connection closes. Large requests wait at
	 * their sender, where the echo of the notice overtakes them.
	 */
	public Mono<Void> lastRequests() {
		return Flux.fromIterable(this.clients.keySet())
			.map(Client::connection)
			.filter((connection) -> isDraining() && connection.hasOneWayCalls())
			.flatMap(DrainNotices::isQuiet, Integer.MAX_VALUE)
			.then()
			.timeout(MAX_UPLOAD, Mono.empty(), RpcScheduler.TIMERS.get());
	}

	// A sender may need one round trip to learn that it can send more, and one to do so
	private static Mono<Boolean> isQuiet(FrameConnection connection) {
		return ControlFrames.roundTrip(connection)
			.then(Mono.fromSupplier(() -> connection.isReceiving() ? -1 : connection.requests()))
			.repeatWhen((trips) -> trips.delayElements(Duration.ofMillis(10), RpcScheduler.TIMERS.get()))
			.buffer(3, 1)
			.any((requests) -> requests.get(0) >= 0 && Set.copyOf(requests).size() == 1);
	}

	/**
	 * Stop sending notices. Clients that were told notice the end of the drain when they
	 * connect again.
	 */
	public void end() {
		this.left = null;
	}

	public boolean isDraining() {
		return this.left != null;
	}

	/**
	 * Add the connection of a client that accepts notices.
	 * @param director whether this node is attached to the client
	 */
	public void add(FrameConnection connection, boolean director) {
		Client client = new Client(connection, director);
		this.clients.put(client, NONE);
		connection.onClose().subscribe(null, null, () -> this.clients.remove(client));
		Supplier<Duration> current = this.left;
		if (current != null) {
			tell(client, current);
		}
	}

	private void tell(Client client, Supplier<Duration> current) {
		// begin() and add() may both find a connection that opens as a drain begins
		Supplier<Duration> known = this.clients.replace(client, current);
		if (known != null && known != current) {
			ControlFrames.push(client.connection(), DrainNotice.encode(current.get()));
		}
	}

	/**
	 * Ask a client of the listener to replace a connection, and to close it after its
	 * last call. Return false if the client accepts no notices.
	 */
	public boolean expire(FrameConnection connection) {
		Supplier<Duration> told = this.clients.get(new Client(connection, false));
		if (told == NONE) {
			ControlFrames.push(connection, DrainNotice.encodeExpiry());
		}
		return told != null;
	}

	/** The echo that proves that a client has received the notice. */
	private static final class Receipt {

		private final Client client;

		private final CompletableFuture<@Nullable Void> echo;

		private int reads;

		private long heard = System.nanoTime();

		private Receipt(Client client) {
			this.client = client;
			this.reads = client.connection().reads();
			this.echo = ControlFrames.roundTrip(client.connection()).toFuture();
		}

		// On a slow link, the echo waits behind the client's requests
		private boolean isSettled() {
			int now = this.client.connection().reads();
			if (now != this.reads) {
				this.reads = now;
				this.heard = System.nanoTime();
			}
			boolean needed = this.client.director() || this.client.connection().hasOneWayCalls();
			return this.echo.isDone() || (!needed && System.nanoTime() - this.heard >= MAX_WAIT.toNanos());
		}

	}

	private record Client(FrameConnection connection, boolean director) {

	}

}
