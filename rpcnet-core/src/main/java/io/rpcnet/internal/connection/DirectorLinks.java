package io.rpcnet.internal.connection;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.ScheduledFuture;
import io.rsocket.Closeable;
import io.rsocket.transport.ServerTransport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.internal.connection.control.Attachment;
import io.rpcnet.internal.frame.FrameConnection;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.net.Backoff;
import io.rpcnet.internal.net.ConnectFailures;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Keeps an attached worker connected to each director. A load balancer chooses the
 * director, so the worker connects until it has reached all that the directors announce,
 * and until each link that must end has a successor.
 * <p>
 * One attempt runs at a time. Attempts are planned on the event loop of the timer.
 */
final class DirectorLinks implements Closeable, AbstractRpcServer.Endpoint {

	private static final Logger logger = LoggerFactory.getLogger(AttachedRpcServer.class);

	/**
	 * When to look for directors that no link has announced. The time doubles with each
	 * look: at the start of a cluster, they do not know each other yet.
	 */
	private static final Duration FIRST_LOOK = Duration.ofSeconds(2);

	private static final Duration LONGEST_LOOK = Duration.ofMinutes(5);

	/** The longest pause while an announced director has not been reached. */
	private static final Duration LONGEST_SEARCH = Duration.ofSeconds(15);

	/** All workers learn of a change at once. Their handshakes are spread over this. */
	private static final Duration SPREAD = Duration.ofMillis(500);

	/** After so many connections to known directors in a row, the search pauses. */
	private static final int MAX_REPEATS = 10;

	private final AttachedRpcServer.Settings settings;

	private final ServerTransport.ConnectionAcceptor acceptor;

	private final Supplier<byte[]> description;

	private final DirectorAddresses addresses;

	private final EventExecutor timer;

	private final WarningThrottle warnings = new WarningThrottle(logger);

	/** The newest link to each director, by the id of the director. */
	private final Map<String, DirectorLink> current = new ConcurrentHashMap<>();

	/** Also those that are not confirmed yet, or have a successor. */
	private final Set<DirectorLink> open = ConcurrentHashMap.newKeySet();

	private final Sinks.Empty<Void> closed = Sinks.empty();

	private Backoff backoff = new Backoff();

	private int repeats;

	private long lookMillis = FIRST_LOOK.toMillis();

	private boolean connecting;

	private @Nullable ScheduledFuture<?> attempt;

	private volatile boolean disposed;

	/**
	 * Create the links. The first attempt begins at once.
	 * @param acceptor receives each connection that a director has confirmed
	 * @param description returns what the worker tells about itself
	 */
	DirectorLinks(AttachedRpcServer.Settings settings, ServerTransport.ConnectionAcceptor acceptor,
			Supplier<byte[]> description) {
		this.settings = settings;
		this.acceptor = acceptor;
		this.description = description;
		this.addresses = new DirectorAddresses(settings.directors());
		this.timer = settings.loops().group().next();
		execute(this::connect);
	}

	@Override
	public int size() {
		return this.current.size();
	}

	@Override
	public boolean isReceiving() {
		return this.open.stream().anyMatch((link) -> link.connection().isReceiving());
	}

	/** Send the current description to all directors. */
	synchronized void describe() {
		// Read under the lock, so that no director gets an older one after a newer one
		byte[] now = this.description.get();
		this.open.forEach((link) -> link.describe(now));
	}

	private void execute(Runnable task) {
		if (!this.timer.isShuttingDown()) {
			this.timer.execute(task);
		}
	}

	private void connect() {
		this.attempt = null;
		if (!this.connecting && !this.disposed) {
			this.connecting = true;
			Mono.fromCallable(this.addresses::next)
				.subscribeOn(RpcScheduler.BACKGROUND.get())
				.flatMap((address) -> this.settings.transport(address).open())
				.timeout(this.settings.limits().handshakeTimeout(), RpcScheduler.TIMERS.get())
				.subscribe(this::introduce, this::failed);
		}
	}

	private void connectSoon() {
		connectIn(this.backoff.nextMillis());
	}

	private void connectIn(long millis) {
		ScheduledFuture<?> known = this.attempt;
		if (this.disposed || this.timer.isShuttingDown()
				|| (known != null && known.getDelay(TimeUnit.MILLISECONDS) <= millis)) {
			return;
		}
		if (known != null) {
			known.cancel(false);
		}
		this.attempt = this.timer.schedule(this::connect, millis, TimeUnit.MILLISECONDS);
	}

	private void introduce(FrameConnection connection) {
		Attachment request = new Attachment(this.description.get(), directors(false), directors(true));
		DirectorLink link = DirectorLink.open(connection, request, this.settings, this.acceptor, this);
		this.open.add(link);
		connection.onClose().subscribe(null, null, () -> ended(link));
		if (this.disposed) {
			connection.dispose();
		}
	}

	private Set<String> directors(boolean expiring) {
		return this.current.values()
			.stream()
			.filter((link) -> link.isExpiring() == expiring)
			.map((link) -> link.confirmation().director())
			.collect(Collectors.toUnmodifiableSet());
	}

	/** Record that a director has attached this worker. */
	void confirmed(DirectorLink link) {
		DirectorLink earlier = this.current.put(link.confirmation().director(), link);
		if (earlier != null) {
			logger.debug("Replaced the connection to the director at {}", link.connection().remoteAddress());
			earlier.retire();
		}
		else {
			logger.info("Attached to the director at {}, {} of {}", link.connection().remoteAddress(), size(),
					link.confirmation().directors());
		}
		describe();
		execute(() -> {
			this.backoff = new Backoff();
			this.repeats = 0;
			this.connecting = false;
			planNext();
		});
	}

	/** Report that a director does not attach this worker. */
	void rejected(DirectorLink link, String reason) {
		this.warnings.warn("The director at {} did not accept this worker: {}", link.connection().remoteAddress(),
				Printable.text(reason));
	}

	/** Count a connection to a director to which this worker is already attached. */
	void redundant() {
		execute(() -> this.repeats++);
	}

	/** React when the directors have changed, or a link needs a successor. */
	void changed() {
		execute(() -> {
			if (isIncomplete()) {
				this.backoff = new Backoff();
				this.repeats = 0;
				this.lookMillis = FIRST_LOOK.toMillis();
				connectIn(ThreadLocalRandom.current().nextLong(SPREAD.toMillis()));
			}
		});
	}

	private void planNext() {
		boolean incomplete = isIncomplete();
		if (incomplete && this.repeats < MAX_REPEATS) {
			connectSoon();
			return;
		}
		if (incomplete && this.repeats == MAX_REPEATS) {
			this.warnings.warn("This worker has not reached all directors through {}: {}", this.settings.directors(),
					"'rpcnet.node.attach-to' must list every director, or a load balancer in front of all directors");
		}
		// One attempt follows each pause, until something changes
		connectIn(Math.min(this.lookMillis, (incomplete ? LONGEST_SEARCH : LONGEST_LOOK).toMillis()));
		this.lookMillis = Math.min(2 * this.lookMillis, LONGEST_LOOK.toMillis());
	}

	private boolean isIncomplete() {
		return this.current.isEmpty() || this.current.values()
			.stream()
			.anyMatch((link) -> link.isExpiring() || link.confirmation().directors() > size()
					|| !this.current.keySet().containsAll(link.confirmation().ids()));
	}

	private void failed(Throwable failure) {
		String reason = ConnectFailures.of(failure);
		if (this.current.isEmpty()) {
			this.warnings.warn("This worker receives no calls. It cannot attach to {}, which {}",
					this.addresses.current(), reason);
		}
		else {
			logger.debug("Cannot attach to {}, which {}", this.addresses.current(), reason);
		}
		execute(() -> {
			this.connecting = false;
			connectSoon();
		});
	}

	private void ended(DirectorLink link) {
		this.open.remove(link);
		boolean lost = this.current.values().remove(link);
		execute(() -> {
			if (lost) {
				this.repeats = 0;
				this.lookMillis = FIRST_LOOK.toMillis();
				connectSoon();
			}
			else if (!link.isConfirmed()) {
				this.connecting = false;
				planNext();
			}
		});
	}

	@Override
	public void dispose() {
		this.disposed = true;
		List<FrameConnection> connections = this.open.stream().map(DirectorLink::connection).toList();
		connections.forEach(FrameConnection::dispose);
		Flux.fromIterable(connections)
			.flatMap(FrameConnection::onClose)
			.then()
			.subscribe(null, null, this.closed::tryEmitEmpty);
	}

	@Override
	public Mono<Void> onClose() {
		return this.closed.asMono();
	}

}
