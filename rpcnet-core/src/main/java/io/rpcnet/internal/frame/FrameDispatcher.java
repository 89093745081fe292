package io.rpcnet.internal.frame;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import io.netty.buffer.ByteBuf;
import io.rsocket.exceptions.Exceptions;
import io.rsocket.frame.CancelFrameCodec;
import io.rsocket.frame.ErrorFrameCodec;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.frame.KeepAliveFrameCodec;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.InternalRpcContext;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.wire.FrameAllocator;
import io.rpcnet.internal.wire.WireErrors;

/**
 * Passes the received frames of one connection to their handlers: the
 * {@link StreamHandler}, the observers of stream 0, and rsocket-java. Frames are handled
 * on the event loop.
 */
public final class FrameDispatcher {

	private final FrameConnection connection;

	private final StreamTable streams;

	private final ReceivedFrames received;

	private final InboundPacer inbound;

	private final boolean ofClient;

	private final List<Consumer<ByteBuf>> observers = new CopyOnWriteArrayList<>();

	private final Sinks.Empty<Void> confirmed = Sinks.empty();

	private @Nullable StreamHandler handler;

	private ItemReceivers items = ItemReceivers.NONE;

	/** Whether this thread is declared to do nothing but handle calls. */
	private boolean exclusive;

	private boolean firstReceived;

	FrameDispatcher(FrameConnection connection, StreamTable streams, boolean ofClient) {
		this.connection = connection;
		this.streams = streams;
		this.received = new ReceivedFrames(connection, this::handle);
		this.inbound = new InboundPacer(connection, streams, this::respond);
		this.ofClient = ofClient;
	}

	/** Return the frames for rsocket-java. */
	ReceivedFrames received() {
		return this.received;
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
	 * {@link #handleStreams}. Call this as early, or on the event loop.
	 * @param items finds the receivers
	 */
	public void handleItems(ItemReceivers items) {
		this.items = items;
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
	 * Return the stream of the frame that rsocket-java is handling on this thread. While
	 * rsocket-java calls the responder, this is the stream of the request.
	 * @return its id, 0 for none
	 */
	public int currentStream() {
		return this.connection.sender().isOnLoop() ? this.received.currentStream() : 0;
	}

	/**
	 * Pass the next frame to its handler without copying it, if it has arrived whole.
	 * @return whether the frame is consumed
	 */
	boolean tryHandleWhole(FrameReader reader, ByteBuf in) {
		StreamHandler handler = this.handler;
		if (handler == null || !isEstablished()) {
			return false;
		}
		setExclusive(!this.ofClient);
		try {
			return reader.tryHandle(in, handler, this.items);
		}
		catch (Throwable ex) {
			// The frame is consumed, and its call has ended
			UserCodeErrors.log(this.connection, ex);
			return true;
		}
	}

	/** Return whether both sides have accepted the connection. */
	boolean isEstablished() {
		return this.firstReceived && this.received.areAllWanted();
	}

	void setExclusive(boolean exclusive) {
		if (this.exclusive != exclusive) {
			this.exclusive = exclusive;
			InternalRpcContext.setExclusive(exclusive);
		}
	}

	/**
	 * Pass a frame to its handler as if it had been received. Call on the event loop.
	 * @param frame the frame, owned by the handler from now on
	 */
	void deliver(ByteBuf frame) {
		confirm(frame);
		this.received.deliver(frame);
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

	static boolean isErrorOfConnection(ByteBuf frame) {
		return FrameHeaderCodec.streamId(frame) == 0 && FrameHeaderCodec.nativeFrameType(frame) == FrameType.ERROR;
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
			this.connection.execute(() -> giveUp(streamId, ex));
		}
	}

	private void respond(ByteBuf keepalive) {
		if (this.ofClient) {
			// rsocket-java would count the server's own KEEPALIVE as a response to ours,
			// but it does not show that the server receives anything
			this.connection.sendFrame(0,
					KeepAliveFrameCodec.encode(FrameAllocator.INSTANCE, false, 0, KeepAliveFrameCodec.data(keepalive)));
		}
		else {
			this.received.pass(keepalive);
		}
	}

	private static boolean wantsResponse(ByteBuf frame) {
		return FrameHeaderCodec.nativeFrameType(frame) == FrameType.KEEPALIVE && KeepAliveFrameCodec.respondFlag(frame);
	}

	// An exception or error of any handler ends its stream on both
	// sides, and nothing else
	private void giveUp(int streamId, Throwable thrown) {
		UserCodeErrors.log(this.connection, thrown);
		if (streamId == 0) {
			return;
		}
		ByteBuf failure = ErrorFrameCodec.encode(FrameAllocator.INSTANCE, streamId,
				WireErrors.encode(WireErrors.disclose(thrown, null), null));
		ByteBuf cancellation = CancelFrameCodec.encode(FrameAllocator.INSTANCE, streamId);
		boolean own = this.streams.isLocal(streamId);
		this.connection.sendFrame(streamId, own ? cancellation : failure);
		try {
			this.received.pass(own ? failure : cancellation);
		}
		catch (Throwable ex) {
			UserCodeErrors.log(this.connection, ex);
		}
	}

	/**
	 * Return the streams of the peer to which the stream handler still has to respond.
	 */
	Set<Integer> handledStreams() {
		return (this.handler != null) ? this.handler.handledStreams() : Set.of();
	}

	void closeStreams() {
		if (this.handler != null) {
			this.handler.close();
		}
	}

	/**
	 * Return whether the peer has no open stream. Call on the event loop.
	 * @return whether closing the connection would interrupt no call of the peer
	 */
	public boolean isIdle() {
		return this.streams.isIdle() && (this.handler == null || this.handler.isIdle());
	}

	/** Fail {@link #confirmed()}, unless the first frame has arrived. */
	void failConfirmation(Throwable failure) {
		this.confirmed.tryEmitError(failure);
	}

	void closeInbound() {
		this.inbound.close();
		this.streams.close();
	}

	/** Return whether the handler awaits the response on a stream of this side. */
	boolean awaits(int streamId) {
		return this.ofClient && this.handler != null && this.handler.takes(streamId);
	}

}
