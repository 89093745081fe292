package io.rpcnet.internal.frame;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import javax.net.ssl.SSLException;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.rsocket.DuplexConnection;
import io.rsocket.RSocketErrorException;
import io.rsocket.exceptions.ConnectionErrorException;
import io.rsocket.frame.ErrorFrameCodec;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.memory.MemoryBudget;
import io.rpcnet.internal.memory.MemoryBudget.Arrivals;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.tls.TlsFailures;
import io.rpcnet.internal.wire.FrameAllocator;

/**
 * One connection: reads RSocket frames from a Netty channel, and closes the channel once
 * everything is sent. {@link FrameDispatcher} passes the received frames to their
 * handlers, and {@link FrameSender} writes frames.
 * <p>
 * <b>Threads.</b> Everything but {@link #sendFrame} and {@link #dispose} runs on the
 * channel's event loop.
 * <p>
 * <b>Buffers.</b> Frames of both directions are unpooled heap buffers. They need no
 * bookkeeping, and one that is not released is garbage, not a leak. Received frames are
 * never released, as {@code FramePayloads} may refer to them for any time.
 *
 * @see "RSocket protocol 1.0, Framing Protocol"
 */
public final class FrameConnection extends ChannelInboundHandlerAdapter implements DuplexConnection, RpcPeer.Link {

	private static final Logger logger = LoggerFactory.getLogger(FrameConnection.class);

	private final Channel channel;

	private final Arrivals memory;

	/** Null on a client, whose requests are counted where they come from. */
	private final @Nullable UnsentResponses responses;

	private final StreamTable streams;

	private final InboundLimits limits;

	private final FrameReader reader;

	private final FrameDispatcher dispatcher;

	private final FrameSender sender;

	private final Receipts receipts;

	private final WarningThrottle warnings;

	private final boolean ofClient;

	private volatile Consumer<RpcException> oneWayListener = (reason) -> {
	};

	private boolean hasReceived;

	private boolean rejecting;

	private boolean broken;

	private volatile boolean receiving;

	private volatile boolean hasOneWayCalls;

	private final AtomicInteger reads = new AtomicInteger();

	public FrameConnection(Channel channel, FrameLimits limits) {
		this(channel, limits, new WarningThrottle(logger));
	}

	public FrameConnection(Channel channel, FrameLimits limits, WarningThrottle warnings) {
		this(channel, limits, warnings, System::nanoTime, MemoryBudget.OF_PROCESS);
	}

	FrameConnection(Channel channel, FrameLimits limits, WarningThrottle warnings, LongSupplier clock,
			MemoryBudget memory) {
		this.channel = channel;
		this.warnings = warnings;
		this.ofClient = limits.areOfClient();
		this.memory = this.ofClient ? memory.responses() : memory.requests();
		this.responses = this.ofClient ? null : new UnsentResponses(memory);
		this.streams = new StreamTable(this, this.ofClient);
		this.dispatcher = new FrameDispatcher(this, this.streams, this.ofClient);
		this.limits = new InboundLimits(this, this.streams, limits);
		this.reader = new FrameReader(this, limits.maxFrame(), this.limits, this.streams);
		this.sender = new FrameSender(channel, this.streams, limits, clock, this.responses, this::listen);
		this.receipts = new Receipts(this, clock);
	}

	/**
	 * Return what shows the progress of slow transfers.
	 * @return the receipts of this connection
	 */
	public Receipts receipts() {
		return this.receipts;
	}

	/**
	 * Return the sender of this connection's frames.
	 * @return the sender
	 */
	public FrameSender sender() {
		return this.sender;
	}

	/**
	 * Return the dispatcher of the frames that this connection receives.
	 * @return the dispatcher
	 */
	public FrameDispatcher dispatcher() {
		return this.dispatcher;
	}

	/**
	 * Set the listener for received fire-and-forget requests that exceed a limit.
	 * @param listener receives the reason for each request, on the event loop
	 */
	public void onOneWayDropped(Consumer<RpcException> listener) {
		this.oneWayListener = listener;
	}

	@Override
	public long unsent() {
		return (this.responses != null) ? this.responses.bytes() : 0;
	}

	@Override
	public boolean admitsResponse(int size) {
		if (size <= MemoryBudget.UNCOUNTED || this.responses == null || isDisposed()
				|| this.responses.admit(size, this.sender)) {
			return true;
		}
		this.warnings.warn("Dropping a response to {}: {}", remoteAddress(),
				"no memory is left, because callers read too slowly, or the heap is too small for their calls");
		return false;
	}

	void oneWayDropped(RpcException reason) {
		this.oneWayListener.accept(reason);
	}

	/** Return the memory for arriving payloads, which connections share. */
	Arrivals memory() {
		return this.memory;
	}

	@Override
	public void channelRead(ChannelHandlerContext context, Object message) {
		ByteBuf in = (ByteBuf) message;
		this.sender.beginRead();
		this.hasReceived = true;
		EventLoops.beginRead();
		try {
			while (in.isReadable() && !this.broken && this.channel.isOpen()) {
				if (!this.dispatcher.tryHandleWhole(this.reader, in)) {
					this.dispatcher.setExclusive(false);
					ByteBuf frame = this.reader.read(in);
					if (frame != null) {
						receive(frame);
					}
				}
			}
		}
		finally {
			in.release();
			EventLoops.endRead();
			this.dispatcher.setExclusive(false);
		}
	}

	private void receive(ByteBuf frame) {
		this.sender.received(frame);
		if (this.limits.admit(frame)) {
			dropUnwanted(frame);
			boolean last = this.ofClient && FrameDispatcher.isErrorOfConnection(frame);
			this.dispatcher.deliver(frame);
			if (last) {
				// rsocket-java treats the connection as closed, and the server may leave
				// closing to us
				this.channel.close();
			}
		}
		else {
			frame.release();
		}
	}

	/**
	 * Handle a frame of stream 0 that this side has created, as if the peer had sent it.
	 */
	void receiveOwn(ByteBuf frame) {
		if (!this.broken && this.channel.isActive() && this.dispatcher.isEstablished()) {
			this.hasReceived = true;
			this.dispatcher.deliver(frame);
		}
	}

	private void dropUnwanted(ByteBuf frame) {
		FrameType type = FrameHeaderCodec.nativeFrameType(frame);
		// CANCEL from a responder ends what it receives, CANCEL from a requester what it
		// is sent
		if (type == FrameType.ERROR
				|| (type == FrameType.CANCEL && !this.streams.isLocal(FrameHeaderCodec.streamId(frame)))) {
			this.sender.drop(FrameHeaderCodec.streamId(frame));
		}
	}

	/**
	 * Pause reading from the channel while too much is unsent or frames wait for demand,
	 * and resume it otherwise.
	 */
	void listen() {
		this.channel.config().setAutoRead(!this.sender.isBacklogged() && !this.dispatcher.received().isWaiting());
		this.receipts.watchBacklog();
	}

	/**
	 * Close the connection because the peer violates the protocol or a limit. Responses
	 * that are ready are sent first. Call on the event loop.
	 * @param reason what the peer does, for the log and for the peer
	 */
	void close(String reason) {
		this.warnings.warn("Closing the connection with {}: {}", remoteAddress(), reason);
		reject(new ConnectionErrorException("Closing the connection: " + reason));
	}

	/**
	 * Close the connection and ignore all further input. Call on the event loop.
	 * @param failure the error that the peer receives
	 */
	void reject(RSocketErrorException failure) {
		if (!this.broken) {
			this.broken = true;
			this.channel.pipeline().addFirst(new IgnoredInput());
			close(failure);
			// Otherwise rsocket-java would hold partial payloads until
			// the peer closes, too
			this.dispatcher.received().end(null);
			this.dispatcher.closeInbound();
		}
	}

	/**
	 * Return whether anything was received since the last call. Call on the event loop.
	 * @return whether the peer has sent anything
	 */
	public boolean getAndClearReceived() {
		boolean before = this.hasReceived;
		this.hasReceived = false;
		return before;
	}

	/**
	 * Return whether few stream ids are left, so that new calls should use another
	 * connection. Call on the event loop.
	 * @return as {@link StreamOrder#isNearlyUsedUp()}
	 */
	public boolean isNearlyUsedUp() {
		return this.streams.order().isNearlyUsedUp();
	}

	/**
	 * Return how many requests the peer has sent. Call on the event loop.
	 * @return the number of requests
	 */
	public long requests() {
		return this.streams.order().requests();
	}

	@Override
	public void channelReadComplete(ChannelHandlerContext context) {
		this.reads.lazySet(this.reads.getPlain() + 1);
		this.receipts.endRead();
		this.sender.endRead();
		boolean unfinished = this.streams.held() > 0;
		// Read first, as writing a volatile field costs more
		if (this.receiving != unfinished) {
			this.receiving = unfinished;
		}
	}

	/**
	 * Return whether a payload has arrived in part. May be called on any thread.
	 * @return whether the peer is still sending a payload, as far as is known
	 */
	public boolean isReceiving() {
		return this.receiving && this.channel.isActive();
	}

	@Override
	public void recordOneWayCall() {
		// Read first, as writing a volatile field costs more
		if (!this.hasOneWayCalls) {
			this.hasOneWayCalls = true;
		}
	}

	/** Return whether the peer has made one-way calls. May be called on any thread. */
	public boolean hasOneWayCalls() {
		return this.hasOneWayCalls;
	}

	/**
	 * Return a number that changes whenever bytes arrive. May be called on any thread.
	 * @return the number of reads
	 */
	public int reads() {
		return this.reads.get();
	}

	@Override
	public void channelWritabilityChanged(ChannelHandlerContext context) {
		this.sender.writabilityChanged();
		context.fireChannelWritabilityChanged();
	}

	@Override
	public void channelInactive(ChannelHandlerContext context) {
		ClosedChannelException failure = new ClosedChannelException();
		this.dispatcher.received().end(this.rejecting ? null : failure);
		this.dispatcher.closeStreams();
		this.dispatcher.closeInbound();
		this.sender.close();
		this.dispatcher.failConfirmation(failure);

	}

	@Override
	public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
		logger.debug("Closing the connection with {}", remoteAddress(), UserCodeErrors.logged(cause));
		// On a client the caller receives the failure
		if (!this.broken && !this.ofClient && !isMereLoss(cause)) {
			this.warnings.warn("Closing the connection with {}: {}", remoteAddress(), TlsFailures.describe(cause));
		}
		this.broken = true;
		this.dispatcher.failConfirmation(new ConnectException(TlsFailures.describe(cause)).initCause(cause));
		context.close();
	}

	private static boolean isMereLoss(Throwable cause) {
		return cause instanceof IOException && !(cause instanceof SSLException);
	}

	@Override
	public void sendFrame(int streamId, ByteBuf toSend) {
		this.sender.send(toSend);
	}

	/**
	 * Run a task on the event loop, in a later turn of it.
	 * @param task the task; dropped if the event loop has ended
	 */
	public void execute(Runnable task) {
		this.sender.execute(task);
	}

	/**
	 * Return a timer whose tasks are cancelled when this connection closes.
	 * @return the timer
	 */
	public ConnectionTimer timer() {
		return new ConnectionTimer(this.channel);
	}

	/**
	 * Return another handler of the same channel.
	 * @param <H> the type of the handler
	 * @param type the type of the handler
	 * @return the handler, which must exist
	 */
	public <H extends ChannelHandler> H handler(Class<H> type) {
		return Objects.requireNonNull(this.channel.pipeline().get(type), type::getSimpleName);
	}

	/**
	 * Return the certificate that the peer has presented in the TLS handshake.
	 * @return the certificate, or null if it has presented none
	 */
	public @Nullable X509Certificate peerCertificate() {
		return RpcPeer.certificate(this.channel);
	}

	/**
	 * Let another handler read first. Call on the event loop.
	 * @param handler the handler
	 */
	public void precede(ChannelHandler handler) {
		this.channel.pipeline().addBefore(this.channel.pipeline().context(this).name(), null, handler);
	}

	/**
	 * Close the channel without sending what is left, because the peer is gone.
	 */
	public void abort() {
		this.channel.close();
	}

	/**
	 * Like {@link #abort()}, but with a reason. Call on the event loop.
	 * @param reason the failure of the open calls
	 */
	public void abort(RSocketErrorException reason) {
		receiveOwn(ErrorFrameCodec.encode(FrameAllocator.INSTANCE, 0, reason));
		abort();
	}

	@Override
	public void sendErrorAndClose(RSocketErrorException failure) {
		execute(() -> close(failure));
	}

	private void close(RSocketErrorException failure) {
		this.rejecting = true;
		GracefulClose.say(this.channel, this.sender, ErrorFrameCodec.encode(FrameAllocator.INSTANCE, 0, failure),
				false);
		this.dispatcher.closeStreams();
	}

	@Override
	public Flux<ByteBuf> receive() {
		return this.dispatcher.received();
	}

	@Override
	public ByteBufAllocator alloc() {
		return FrameAllocator.INSTANCE;
	}

	@Override
	public SocketAddress remoteAddress() {
		return this.channel.remoteAddress();
	}

	@Override
	public Mono<Void> onClose() {
		// Each subscriber listens to the channel itself, so that no other subscriber can
		// stop it
		return Mono.create((sink) -> this.channel.closeFuture().addListener((closed) -> sink.success()));
	}

	/**
	 * Close the connection once all frames passed to it are sent. May be called on any
	 * thread.
	 */
	@Override
	public void dispose() {
		execute(() -> {
			GracefulClose.say(this.channel, this.sender, null, this.hasOneWayCalls);
			this.dispatcher.closeStreams();
		});
	}

	@Override
	public boolean isDisposed() {
		return !this.channel.isActive();
	}

	@Override
	public String toString() {
		return "Connection with " + remoteAddress();
	}

}
