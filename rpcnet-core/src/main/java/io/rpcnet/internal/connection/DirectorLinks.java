package io.rpcnet.internal.connection;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.ScheduledFuture;
import io.rsocket.Closeable;
import io.rsocket.RSocketErrorException;
import io.rsocket.exceptions.Exceptions;
import io.rsocket.frame.ErrorFrameCodec;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.frame.SetupFrameCodec;
import io.rsocket.transport.ServerTransport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.frame.FrameConnection;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.net.Backoff;
import io.rpcnet.internal.net.ConnectFailures;
import io.rpcnet.internal.net.HostAndPort;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.OwnedPayload;
import io.rpcnet.internal.wire.WireErrors;

/**
 * The connections of an attached worker: one to each director, opened again for ever. A
 * balancer chooses the director, so the worker connects until it has reached all of them.
 * <p>
 * One attempt runs at a time, on the event loop of the timer.
 */
final class DirectorLinks implements Closeable {

	private static final Logger logger = LoggerFactory.getLogger(AttachedRpcServer.class);

	/**
	 * When to look for directors that have come since. The time doubles with each look:
	 * at the start of a cluster, they do not know each other yet.
	 */
	private static final Duration FIRST_LOOK = Duration.ofSeconds(2);

	private static final Duration LONGEST_LOOK = Duration.ofMinutes(5);

	/** A link that is silent for longer has broken: see {@link SilenceWatch}. */
	private static final int SILENT_CHECKS = 12;

	/** After so many connections to known directors in a row, there is no other way. */
	private static final int MOST_REPEATS = 10;

	private static final int KEEPALIVE_MILLIS = 20_000;

	private static final int LIFETIME_MILLIS = 90_000;

	private final AttachedRpcServer.Settings settings;

	private final ServerTransport.ConnectionAcceptor acceptor;

	private final Supplier<byte[]> description;

	private final DrainNotices notices;

	private final EventExecutor timer;

	private final WarningThrottle warnings = new WarningThrottle(logger);

	/** By the id of the director. */
	private final Map<String, FrameConnection> links = new ConcurrentHashMap<>();

	private final Sinks.Empty<Void> closed = Sinks.empty();

	private List<HostAndPort> addresses = List.of();

	private int next;

	/** What the current attempt connects to. */
	private volatile Object target = "";

	private int directors = 1;

	private Backoff backoff = new Backoff();

	private int repeats;

	private Duration look = FIRST_LOOK;

	private boolean connecting;

	private @Nullable ScheduledFuture<?> attempt;

	private volatile boolean disposed;

	/**
	 * Create the links. The first attempt begins at once.
	 * @param acceptor receives each connection that a director has turned
	 * @param description returns what the worker tells about itself
	 */
	DirectorLinks(AttachedRpcServer.Settings settings, ServerTransport.ConnectionAcceptor acceptor,
			Supplier<byte[]> description, DrainNotices notices) {
		this.settings = settings;
		this.acceptor = acceptor;
		this.description = description;
		this.notices = notices;
		this.timer = settings.loops().group().next();
		this.timer.execute(this::connect);
	}

	int size() {
		return this.links.size();
	}

	boolean isReceiving() {
		return this.links.values().stream().anyMatch(FrameConnection::isReceiving);
	}

	private void connect() {
		this.attempt = null;
		// Do not connect while this worker drains, because it would get no calls
		if (this.notices.isDraining()) {
			connectSoon();
		}
		else if (!this.connecting && !this.disposed) {
			this.connecting = true;
			Mono.fromCallable(this::nextAddress)
				.subscribeOn(Schedulers.boundedElastic())
				.flatMap((address) -> this.settings.transport(address).open())
				.timeout(this.settings.limits().handshakeTimeout())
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

	private synchronized HostAndPort nextAddress() throws UnknownHostException {
		if (this.next >= this.addresses.size()) {
			List<HostAndPort> found = new ArrayList<>();
			UnknownHostException failure = null;
			for (HostAndPort named : this.settings.directors()) {
				try {
					for (InetAddress address : InetAddress.getAllByName(named.host())) {
						found.add(new HostAndPort(address.getHostAddress(), named.port()));
					}
				}
				catch (UnknownHostException ex) {
					this.target = named;
					failure = ex;
				}
			}
			if (found.isEmpty() && failure != null) {
				throw failure;
			}
			this.addresses = found;
			this.next = 0;
		}
		HostAndPort address = this.addresses.get(this.next++);
		this.target = address;
		return address;
	}

	private void introduce(FrameConnection connection) {
		connection.precede(new FirstFrame((context, frame) -> isRefusal(context, connection, frame)));
		Attachment request = new Attachment(this.description.get(), Set.copyOf(this.links.keySet()));
		connection.sendFrame(0,
				SetupFrameCodec.encode(connection.alloc(), false, KEEPALIVE_MILLIS, LIFETIME_MILLIS,
						CallMetadata.COMPOSITE_MIME_TYPE, this.settings.dataMimeType(),
						OwnedPayload.of(Unpooled.EMPTY_BUFFER, request.encode())));
		connection.timer().schedule(() -> {
			if (!this.links.containsValue(connection)) {
				tell(connection, "it has not answered. Directors of earlier versions take no attached workers");
				connection.dispose();
			}
		}, this.settings.limits().setupTimeout().toNanos());
		connection.onClose().subscribe(null, null, () -> ended(connection));
	}

	/** Return whether the first frame of a director says anything but yes. */
	private boolean isRefusal(ChannelHandlerContext context, FrameConnection connection, ByteBuf frame) {
		Attachment.Confirmation answer = Attachment.Confirmation.read(frame);
		if (answer == null) {
			boolean known = FrameHeaderCodec.frameType(frame) == FrameType.ERROR
					&& Attachment.KNOWN.equals(ErrorFrameCodec.dataUtf8(frame));
			if (FrameHeaderCodec.frameType(frame) == FrameType.ERROR && !known
					&& Exceptions.from(0, frame) instanceof RSocketErrorException refusal) {
				tell(connection, String.valueOf(WireErrors.message(refusal)));
			}
			this.timer.execute(() -> this.repeats = known ? this.repeats + 1 : 0);
			context.close();
			return true;
		}
		RpcPeer director = ConnectionOpening.peer(context.channel());
		FrameConnection earlier = this.links.put(answer.director(), connection);
		if (earlier != null) {
			earlier.dispose();
		}
		logger.info("Attached to the director at {}, {} of {}", director.address(), this.links.size(),
				answer.directors());
		this.acceptor.apply(connection)
			.contextWrite((reactor) -> reactor.put(RpcPeer.class, director).put(FrameConnection.class, connection))
			.subscribe(null, (failure) -> connection.dispose());
		SilenceWatch.start(connection, new Silence(connection));
		this.timer.execute(() -> {
			this.directors = answer.directors();
			this.backoff = new Backoff();
			this.repeats = 0;
			this.connecting = false;
			lookForOthers();
		});
		return false;
	}

	private void lookForOthers() {
		if (this.links.size() < this.directors && this.repeats < MOST_REPEATS) {
			connectSoon();
		}
		else {
			this.repeats = 0;
			connectIn(this.look.toMillis());
			Duration doubled = this.look.multipliedBy(2);
			this.look = (doubled.compareTo(LONGEST_LOOK) < 0) ? doubled : LONGEST_LOOK;
		}
	}

	private void tell(FrameConnection connection, String reason) {
		this.warnings.warn("The director at {} does not take this worker: {}", connection.remoteAddress(),
				Printable.text(reason));
	}

	private void failed(Throwable failure) {
		String reason = ConnectFailures.of(failure);
		if (this.links.isEmpty()) {
			this.warnings.warn("No calls reach this worker. It cannot attach to {}, which {}", this.target, reason);
		}
		else {
			logger.debug("Cannot attach to {}, which {}", this.target, reason);
		}
		this.timer.execute(() -> {
			this.connecting = false;
			connectSoon();
		});
	}

	private void ended(FrameConnection connection) {
		boolean lost = this.links.values().remove(connection);
		this.timer.execute(() -> {
			if (lost) {
				this.look = FIRST_LOOK;
				connectSoon();
			}
			else {
				this.connecting = false;
				lookForOthers();
			}
		});
	}

	@Override
	public void dispose() {
		this.disposed = true;
		List<FrameConnection> open = List.copyOf(this.links.values());
		open.forEach(FrameConnection::dispose);
		Flux.fromIterable(open)
			.flatMap(FrameConnection::onClose)
			.then()
			.subscribe(null, null, this.closed::tryEmitEmpty);
	}

	@Override
	public Mono<Void> onClose() {
		return this.closed.asMono();
	}

	/**
	 * Closes a link whose director has not answered for seconds, so that another one can
	 * be opened as soon as the network is back.
	 */
	private static final class Silence implements RpcConnectionFactory.SilenceListener {

		private final FrameConnection connection;

		private int silent;

		private Silence(FrameConnection connection) {
			this.connection = connection;
		}

		@Override
		public boolean check(boolean doubtful, boolean isSilent) {
			this.silent = isSilent ? this.silent + 1 : 0;
			if (this.silent >= SILENT_CHECKS) {
				this.connection.abort();
			}
			return this.silent < SILENT_CHECKS;
		}

	}

}
