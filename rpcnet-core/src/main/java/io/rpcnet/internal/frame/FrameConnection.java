package io.rpcnet.internal.frame;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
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
import io.rsocket.exceptions.Exceptions;
import io.rsocket.frame.CancelFrameCodec;
import io.rsocket.frame.ErrorFrameCodec;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.frame.KeepAliveFrameCodec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.tls.TlsFailures;
import io.rpcnet.internal.wire.FrameAllocator;
import io.rpcnet.internal.wire.WireErrors;

/**
 * One connection: reads RSocket frames from a Netty channel, passes them to their
 * handlers, and closes the channel once everything is sent. {@link FrameSender} writes
 * the frames.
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
public final class FrameConnection extends ChannelInboundHandlerAdapter implements DuplexConnection {

	private static final Logger logger = LoggerFactory.getLogger(FrameConnection.class);

	private final Channel channel;

	private final PayloadMemory memory;

	private final StreamTable streams;

	private final InboundPacer inbound;

	private final InboundLimits limits;

	private final FrameReader reader;

	private final FrameSender sender;

	private final ReceivedFrames received = new ReceivedFrames(this, this::handle);

	private final WarningThrottle warnings;

	private final List<Consumer<ByteBuf>> observers = new CopyOnWriteArrayList<>();

	private final boolean ofClient;

	private final Sinks.Empty<Void> confirmed = Sinks.empty();

	private @Nullable StreamHandler handler;

	private ItemReceivers items = ItemReceivers.NONE;

	private volatile @Nullable Consumer<RpcException> oneWayListener;

	/** Whether this thread is declared to do nothing but handle calls. */
	private boolean exclusive;

	private boolean firstReceived;

	private boolean hasReceived;

	private boolean rejecting;

	private boolean broken;

	private volatile boolean receiving;

	private final AtomicInteger reads = new AtomicInteger();

	public FrameConnection(Channel channel, FrameLimits limits) {
		this(channel, limits, new WarningThrottle(logger));
	}

	public FrameConnection(Channel channel, FrameLimits limits, WarningThrottle warnings) {
		this(channel, limits, warnings, System::nanoTime, PayloadMemory.OF_PROCESS);
	}

	FrameConnection(Channel channel, FrameLimits limits, WarningThrottle warnings, LongSupplier clock,
			PayloadMemory memory) {
		this.channel = channel;
		this.warnings = warnings;
		this.ofClient = limits.areOfClient();
		this.memory = memory;
		this.streams = new StreamTable(this, memory, this.ofClient);
		this.inbound = new InboundPacer(this, this.streams, memory, this::respond);
		this.limits = new InboundLimits(this, this.streams, limits, memory);
		this.reader = new FrameReader(this, limits.maxFrame(), this.limits, this.streams);
		this.sender = new FrameSender(channel, this.streams, limits, clock, memory, this::listen,
				new UnsentOneWayCalls(channel, this::oneWayDropped));
	}

	/**
	 * Return the sender of this connection's frames.
	 * @return the sender
	 */
	public FrameSender sender() {
		return this.sender;
	}

	/**
	 * Set the listener for fire-and-forget requests that this connection drops: received
	 * ones that exceed a limit, and those that are still unsent when it closes.
	 * @param listener receives the reason for each request, on the event loop
	 */
	public void onOneWayDropped(Consumer<RpcException> listener) {
		this.oneWayListener = listener;
	}

	void oneWayDropped(RpcException reason) {
		Consumer<RpcException> listener = this.oneWayListener;
		if (listener != null) {
			listener.accept(reason);
		}
	}

	/**
	 * Observe the received frames of stream 0, which belong to the whole connection.
	 * @param observer sees each frame on the event loop before its handler does, and must
	 * not change it
	 * @return removes the observer
	 */
	public Runnable observe(Consumer<ByteBuf> observer) {
		this.observers.add(observer);
		return () -> this.observers.remove(observer);
	}

	/**
	 * Return the memory for payloads, which all connections share.
	 * @return the memory
	 */
	public PayloadMemory memory() {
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
				if (!tryHandleWhole(in)) {
					setExclusive(false);
					read(in);
				}
			}
		}
		finally {
			in.release();
			EventLoops.endRead();
			setExclusive(false);
		}
	}

	private boolean tryHandleWhole(ByteBuf in) {
		StreamHandler handler = this.handler;
		if (handler == null || !this.firstReceived || !this.received.areAllWanted()) {
			return false;
		}
		setExclusive(!this.ofClient);
		try {
			return this.reader.tryHandle(in, handler, this.items);
		}
		catch (Throwable ex) {
			// The frame is consumed, and its call has ended
			UserCodeErrors.log(this, ex);
			return true;
		}
	}

	private void setExclusive(boolean exclusive) {
		if (this.exclusive != exclusive) {
			this.exclusive = exclusive;
			InternalRpcContext.setExclusive(exclusive);
		}
	}

	private void read(ByteBuf in) {
		ByteBuf frame = this.reader.read(in);
		if (frame != null) {
			receive(frame);
		}
	}

	private void receive(ByteBuf frame) {
		this.sender.received(frame);
		if (this.limits.admit(frame)) {
			dropUnwanted(frame);
			boolean last = this.ofClient && isErrorOfConnection(frame);
			deliver(frame);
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
		this.channel.config().setAutoRead(!this.sender.isBacklogged() && !this.received.isWaiting());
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
			// Otherwise rsocket-java would hold partial payloads until the peer closes,
			// too
			this.received.end(null);
			closeInbound();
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
	 * Return the newest stream that the peer has opened. Call on the event loop.
	 * @return its id, 0 for none
	 */
	public int newestStream() {
		return this.streams.order().newestRemote();
	}

	/**
	 * Return the stream of the frame that rsocket-java is handling on this thread. While
	 * rsocket-java calls the responder, this is the stream of the request.
	 * @return its id, 0 for none
	 */
	public int currentStream() {
		return isOnLoop() ? this.received.currentStream() : 0;
	}

	/**
	 * Return whether the peer has no open stream. Call on the event loop.
	 * @return whether closing the connection would interrupt no call of the peer
	 */
	public boolean isIdle() {
		return this.streams.isIdle() && (this.handler == null || this.handler.isIdle());
	}

	/**
	 * Pass a frame to its handler as if it had been received. Call on the event loop.
	 * @param frame the frame, owned by the handler from now on
	 */
	void deliver(ByteBuf frame) {
		confirm(frame);
		this.received.deliver(frame);
	}

	private void handle(ByteBuf frame) {
		int streamId = FrameHeaderCodec.streamId(frame);
		try {
			StreamHandler handler = this.handler;
			if (streamId == 0) {
				this.observers.forEach((observer) -> observer.accept(frame));
			}
			if (streamId == 0 && wantsResponse(frame)) {
				if (!this.inbound.hold(frame)) {
					respond(frame);
				}
			}
			else if (handler == null || !handler.tryHandle(frame)) {
				this.received.pass(frame);
			}
		}
		catch (Throwable ex) {
			// In a later turn of the event loop, as the stack may be full
			execute(() -> giveUp(streamId, ex));
		}
	}

	private void respond(ByteBuf keepalive) {
		if (this.ofClient) {
			// rsocket-java would count the server's own KEEPALIVE as a response to ours,
			// but it does not show that the server receives anything
			sendFrame(0,
					KeepAliveFrameCodec.encode(FrameAllocator.INSTANCE, false, 0, KeepAliveFrameCodec.data(keepalive)));
		}
		else {
			this.received.pass(keepalive);
		}
	}

	private static boolean wantsResponse(ByteBuf frame) {
		return FrameHeaderCodec.nativeFrameType(frame) == FrameType.KEEPALIVE && KeepAliveFrameCodec.respondFlag(frame);
	}

	// An exception or error of any handler ends its stream on both sides, and nothing
	// else
	private void giveUp(int streamId, Throwable thrown) {
		UserCodeErrors.log(this, thrown);
		if (streamId == 0) {
			return;
		}
		ByteBuf failure = ErrorFrameCodec.encode(FrameAllocator.INSTANCE, streamId,
				WireErrors.encode(WireErrors.disclose(thrown), null));
		ByteBuf cancellation = CancelFrameCodec.encode(FrameAllocator.INSTANCE, streamId);
		boolean own = this.streams.isLocal(streamId);
		sendFrame(streamId, own ? cancellation : failure);
		try {
			this.received.pass(own ? failure : cancellation);
		}
		catch (Throwable ex) {
			UserCodeErrors.log(this, ex);
		}
	}

	/**
	 * Let a handler take the frames of some streams before rsocket-java. Call this before
	 * rsocket-java sends a frame or requests any beyond SETUP.
	 * @param handler the handler
	 */
	public void handleStreams(StreamHandler handler) {
		this.handler = handler;
	}

	/**
	 * Pass whole items directly to their receivers. Has an effect only together with
	 * {@link #handleStreams}, and must be called as early.
	 * @param items finds the receivers
	 */
	public void handleItems(ItemReceivers items) {
		this.items = items;
	}

	@Override
	public void channelReadComplete(ChannelHandlerContext context) {
		this.reads.lazySet(this.reads.getPlain() + 1);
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
		this.received.end(this.rejecting ? null : failure);
		closeStreams();
		closeInbound();
		this.sender.close();
		this.confirmed.tryEmitError(failure);
	}

	private void closeInbound() {
		this.inbound.close();
		this.streams.close();
	}

	private void closeStreams() {
		if (this.handler != null) {
			this.handler.close();
		}
	}

	@Override
	public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
		logger.debug("Closing the connection with {}", remoteAddress(), UserCodeErrors.logged(cause));
		// On a client the caller receives the failure
		if (!this.broken && !this.ofClient && !isMereLoss(cause)) {
			this.warnings.warn("Closing the connection with {}: {}", remoteAddress(), TlsFailures.describe(cause));
		}
		this.broken = true;
		this.confirmed.tryEmitError(new ConnectException(TlsFailures.describe(cause)).initCause(cause));
		context.close();
	}

	private static boolean isMereLoss(Throwable cause) {
		return cause instanceof IOException && !(cause instanceof SSLException);
	}

	@Override
	public void sendFrame(int streamId, ByteBuf toSend) {
		this.sender.send(toSend);
	}

	boolean isOnLoop() {
		return this.sender.isOnLoop();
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
		ChannelHandlerContext own = this.channel.pipeline().context(this);
		this.channel.pipeline().addBefore(own.name(), null, handler);
	}

	/**
	 * Close the channel without sending what is left, because the peer is gone.
	 */
	public void abort() {
		this.channel.close();
	}

	@Override
	public void sendErrorAndClose(RSocketErrorException failure) {
		execute(() -> close(failure));
	}

	private void close(RSocketErrorException failure) {
		this.rejecting = true;
		GracefulClose.say(this.channel, this.sender, ErrorFrameCodec.encode(FrameAllocator.INSTANCE, 0, failure));
		closeStreams();
	}

	@Override
	public Flux<ByteBuf> receive() {
		return this.received;
	}

	@Override
	public ByteBufAllocator alloc() {
		return FrameAllocator.INSTANCE;
	}

	@Override
	public SocketAddress remoteAddress() {
		return this.channel.remoteAddress();
	}

	private void confirm(ByteBuf first) {
		// A drain notice may come before the response to our first KEEPALIVE, and must be
		// known before the connection is used
		if (this.firstReceived || FrameHeaderCodec.frameType(first) == FrameType.METADATA_PUSH) {
			return;
		}
		this.firstReceived = true;
		if (isErrorOfConnection(first)) {
			this.confirmed.tryEmitError(Exceptions.from(0, first));
		}
		else {
			this.confirmed.tryEmitEmpty();
		}
	}

	private static boolean isErrorOfConnection(ByteBuf frame) {
		return FrameHeaderCodec.streamId(frame) == 0 && FrameHeaderCodec.nativeFrameType(frame) == FrameType.ERROR;
	}

	/**
	 * Return a signal for the first frame from the peer. Only then has the server
	 * accepted SETUP and our certificate: TLS 1.3 does not tell the client whether its
	 * certificate was accepted.
	 * @return completes with the first frame; fails if that frame rejects SETUP, or if
	 * the connection closes before
	 */
	public Mono<Void> confirmed() {
		return this.confirmed.asMono();
	}

	/**
	 * Return whether the stream handler still has to answer a request of the peer.
	 */
	boolean handles(int streamId) {
		return this.handler != null && this.handler.handles(streamId);
	}

	/**
	 * Return a signal that the client sent KEEPALIVE right after SETUP.
	 * @return as {@link EarlyKeepalive#seen()}
	 */
	public Mono<Void> earlyKeepalive() {
		return this.limits.earlyKeepalive();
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
			GracefulClose.say(this.channel, this.sender, null);
			closeStreams();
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
