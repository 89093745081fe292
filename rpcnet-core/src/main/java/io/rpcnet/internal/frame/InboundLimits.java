package io.rpcnet.internal.frame;

import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.netty.buffer.ByteBuf;
import io.rsocket.RSocketErrorException;
import io.rsocket.exceptions.CustomRSocketException;
import io.rsocket.exceptions.InvalidSetupException;
import io.rsocket.frame.CancelFrameCodec;
import io.rsocket.frame.ErrorFrameCodec;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.wire.FrameAllocator;
import io.rpcnet.internal.wire.NotExecutedException;
import io.rpcnet.internal.wire.WireErrors;

/**
 * Enforces {@link FrameLimits} and the order of frames before rsocket-java sees them.
 * <p>
 * A payload that is too large, in one frame or as the sum of its fragments, ends only its
 * stream. The peer receives ERROR or CANCEL, rsocket-java receives the same as if the
 * peer had sent it, and the rest of the payload is dropped. Used on the event loop only.
 *
 * @see "RSocket protocol 1.0, Fragmentation and Reassembly"
 */
final class InboundLimits {

	private static final Logger logger = LoggerFactory.getLogger(InboundLimits.class);

	/** How often to look for payloads whose senders have stopped. */
	private static final long STALLED = TimeUnit.SECONDS.toNanos(30);

	/**
	 * No correct peer comes near this, and each of these unexpected frames costs less
	 * than a request.
	 */
	static final int MAX_UNEXPECTED_FRAMES = 1000;

	private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);

	private final FrameConnection connection;

	private final StreamTable streams;

	private final FrameLimits limits;

	private final boolean ofClient;

	private final SetupLimits setup;

	private final int harmlessLength;

	private long countedSince = System.nanoTime() - MINUTE;

	private int unexpected;

	private boolean watching;

	/** Whether SETUP has been sent, on a client, or received, on a server. */
	private boolean begun;

	InboundLimits(FrameConnection connection, StreamTable streams, FrameLimits limits) {
		this.connection = connection;
		this.streams = streams;
		this.limits = limits;
		this.ofClient = limits.areOfClient();
		this.setup = new SetupLimits(limits);
		this.begun = this.ofClient;
		this.harmlessLength = FrameShape.HEADER + Math.min(limits.maxPayload(), limits.maxMetadata());
	}

	/**
	 * Decide whether rsocket-java may have a frame, and respond to the peer if not. The
	 * frame is not released.
	 */
	boolean admit(ByteBuf frame) {
		int typeAndFlags = frame.getUnsignedShort(frame.readerIndex() + Integer.BYTES);
		FrameType type = FrameShape.type(typeAndFlags);
		if (type == null) {
			return admitUnknown(typeAndFlags);
		}
		if (!FrameShape.isWhole(frame, type, typeAndFlags)) {
			return close("its %s frame is incomplete".formatted(type));
		}
		int streamId = FrameHeaderCodec.streamId(frame);
		if (!checkPlace(frame, type, streamId)) {
			return false;
		}
		if (FrameShape.asksForNothing(frame, type)) {
			return rejectDemand(streamId, type, typeAndFlags);
		}
		boolean harmless = frame.readableBytes() <= this.harmlessLength && !this.streams.hasPartial()
				&& (typeAndFlags & FrameHeaderCodec.FLAGS_F) == 0 && type != FrameType.SETUP;
		boolean admitted = harmless || admitByType(streamId, frame, type, typeAndFlags);
		if (admitted) {
			this.streams.received(streamId, type, typeAndFlags);
		}
		return admitted;
	}

	/**
	 * Decide about a request or response that is complete in one frame, without looking
	 * at the frame.
	 * @param length the length of its frame
	 * @return false if {@link #admit} has to look at the frame
	 */
	boolean admitWhole(int streamId, int length) {
		if (!isHarmless(streamId, length)) {
			return false;
		}
		if (this.streams.isLocal(streamId)) {
			return this.ofClient;
		}
		return !this.ofClient && this.streams.order().advanceToNext(streamId);
	}

	/**
	 * Decide about an item that is complete in one frame, without looking at the frame.
	 * @param length the length of its frame
	 * @return false if {@link #admit} has to look at the frame
	 */
	boolean admitWholeItem(int streamId, int length) {
		return isHarmless(streamId, length) && !this.streams.order().isYetToOpen(streamId);
	}

	private boolean isHarmless(int streamId, int length) {
		return streamId > 0 && length <= this.harmlessLength && !this.streams.hasPartial();
	}

	private boolean admitUnknown(int typeAndFlags) {
		boolean optional = (typeAndFlags & FrameHeaderCodec.FLAGS_I) != 0;
		return !optional
				&& close("it sent a frame of the unknown type %d".formatted(typeAndFlags >> FrameShape.TYPE_SHIFT));
	}

	private boolean checkPlace(ByteBuf frame, FrameType type, int streamId) {
		if (!this.begun) {
			return begin(type, streamId);
		}
		StreamOrder order = this.streams.order();
		boolean request = type.isRequestType();
		boolean known = request && streamId <= order.newestRemote();
		if (order.isOutOfPlace(frame, type, streamId) || (known && this.streams.isInUse(streamId))) {
			return ignore(type, streamId);
		}
		if (!request) {
			return true;
		}
		order.received(streamId);
		boolean colliding = order.pollCollisionCheck() && this.streams.hasCollisions();
		return !colliding || close("it chooses stream ids that collide");
	}

	private boolean begin(FrameType type, int streamId) {
		this.begun = (type == FrameType.SETUP || type == FrameType.RESUME) && streamId == 0;
		if (!this.begun) {
			this.connection.reject(new InvalidSetupException(WireErrors.data(
					new RpcException(RpcStatus.INVALID_ARGUMENT, "The first frame must be SETUP, not " + type + "."),
					null)));
		}
		return this.begun;
	}

	private boolean ignore(FrameType type, int streamId) {
		if (type == FrameType.RESUME && !this.ofClient) {
			return close("it sent RESUME on a connection that is still open");
		}
		logger.debug("Ignoring {} on stream {} from {}, where it is unexpected", type, streamId,
				this.connection.remoteAddress());
		countUnexpected();
		return false;
	}

	/**
	 * Count a frame that makes no sense on its stream. Some are tolerated, but not an
	 * endless series.
	 */
	private void countUnexpected() {
		long now = System.nanoTime();
		if (now - this.countedSince > MINUTE) {
			this.countedSince = now;
			this.unexpected = 0;
		}
		if (++this.unexpected > MAX_UNEXPECTED_FRAMES) {
			close("it keeps sending unexpected frames, %d within a minute".formatted(this.unexpected));
		}
	}

	private boolean close(String reason) {
		this.connection.close(reason);
		return false;
	}

	private boolean admitByType(int streamId, ByteBuf frame, FrameType type, int flags) {
		return switch (type) {
			case SETUP -> admitSetup(frame, flags);
			case REQUEST_RESPONSE, REQUEST_FNF, REQUEST_STREAM, REQUEST_CHANNEL -> admitPayload(frame, type, flags);
			case PAYLOAD -> ((flags & FrameHeaderCodec.FLAGS_N) != 0) ? admitPayload(frame, type, flags)
					: admitCompletion(streamId);
			case ERROR -> admitError(streamId, frame);
			case CANCEL -> admitCancel(streamId);
			case REQUEST_N -> admitDemand(streamId);
			default -> admitOther(frame, type);
		};
	}

	private boolean admitPayload(ByteBuf frame, FrameType type, int flags) {
		int streamId = FrameHeaderCodec.streamId(frame);
		boolean last = FrameShape.isLastFragment(type, flags);
		int metadata = FrameShape.metadataLength(frame, type, flags);
		int data = Math.max(0, frame.readableBytes() - FrameShape.bodyPosition(type, flags) - metadata);
		Reassembly payload = this.streams.partial(streamId);
		if (payload == null && type == FrameType.PAYLOAD && !this.streams.wantsItems(streamId)) {
			// The peer did not yet know that the item is unwanted, and may never send
			// its end
			return false;
		}
		if (payload == null && last) {
			RpcException failure = this.limits.excess(metadata, data);
			if (failure == null && data > FrameLimits.FRAGMENT_SIZE && !this.connection.memory().hasRoomFor(null)) {
				failure = noMemory(streamId, type);
			}
			return failure == null || reject(streamId, type, true, failure);
		}
		if (payload == null) {
			if (!this.streams.makeRoom(this.limits.maxStreams())) {
				return reject(streamId, type, true, this.limits.tooManyStreams());
			}
			payload = this.streams.begin(streamId, type);
			watchPartial();
		}
		return payload.isRejected() ? dropFragment(streamId, payload, last, frame)
				: admitFragment(streamId, payload, last, metadata, data, frame);
	}

	private boolean admitFragment(int streamId, Reassembly payload, boolean last, int metadata, int data,
			ByteBuf frame) {
		this.streams.add(payload, metadata, data, frame.readableBytes());
		RpcException failure = payload.excess(this.limits);
		if (failure == null && this.streams.held() > this.limits.maxHeld()) {
			failure = this.limits.tooMuchHeld();
		}
		if (failure == null && !this.connection.memory().hasRoomFor(payload)) {
			failure = noMemory(streamId, payload.opened());
		}
		if (failure != null) {
			return reject(streamId, payload.opened(), last, failure);
		}
		if (last) {
			this.streams.forget(streamId);
		}
		return true;
	}

	private void watchPartial() {
		if (!this.watching) {
			this.watching = true;
			this.connection.timer().schedule(this::rejectStalled, STALLED);
		}
	}

	private void rejectStalled() {
		this.watching = false;
		boolean free = this.connection.memory().isFree();
		for (Map.Entry<Integer, Reassembly> partial : this.streams.partial()) {
			Reassembly payload = partial.getValue();
			if (payload.isStalled() && !free && !payload.isRejected()) {
				reject(partial.getKey(), payload.opened(), false, noMemory(partial.getKey(), payload.opened()));
			}
		}
		if (this.streams.hasPartial()) {
			watchPartial();
		}
	}

	private RpcException noMemory(int streamId, FrameType opened) {
		String message = "The node has no memory left for the payload: try again later, or on another node.";
		return (opened != FrameType.PAYLOAD && !this.streams.isLocal(streamId))
				? NotExecutedException.withoutMemory(message) : WireErrors.droppedResponse(message);
	}

	private boolean admitCompletion(int streamId) {
		Reassembly payload = this.streams.partial(streamId);
		if (payload == null || payload.isRejected()) {
			return true;
		}
		// rsocket-java would hold the fragments until the other direction completes, too
		RpcException failure = new RpcException(RpcStatus.INVALID_ARGUMENT,
				"The stream completes in the middle of a payload: send the last fragment first.");
		return reject(streamId, payload.opened(), true, failure);
	}

	private boolean rejectDemand(int streamId, FrameType type, int flags) {
		if (type == FrameType.REQUEST_N && !this.streams.isLocal(streamId) && !this.streams.isInUse(streamId)) {
			return ignore(type, streamId);
		}
		RpcException failure = new RpcException(RpcStatus.INVALID_ARGUMENT,
				"%s requests no items: request at least one.".formatted(type));
		Reassembly payload = this.streams.partial(streamId);
		boolean last = (type == FrameType.REQUEST_N) ? payload == null : FrameShape.isLastFragment(type, flags);
		countUnexpected();
		return reject(streamId,
				(payload != null && payload.opened() == FrameType.REQUEST_FNF) ? payload.opened() : type, last,
				failure);
	}

	private boolean admitDemand(int streamId) {
		Reassembly payload = this.streams.partial(streamId);
		if (payload == null || payload.isRejected() || payload.opened() == FrameType.PAYLOAD
				|| this.streams.isLocal(streamId)) {
			return true;
		}
		// rsocket-java has no publisher yet that it could request more from
		RpcException failure = new RpcException(RpcStatus.INVALID_ARGUMENT,
				"The request asks for more items in the middle of its payload: send the last fragment first.");
		return reject(streamId, payload.opened(), false, failure);
	}

	private boolean admitCancel(int streamId) {
		// CANCEL from a responder only ends what this side sends
		if (!this.streams.isLocal(streamId)) {
			this.streams.forget(streamId);
		}
		return true;
	}

	private boolean admitError(int streamId, ByteBuf frame) {
		if (this.streams.partial(streamId) != null && !this.streams.isLocal(streamId)) {
			// rsocket-java ignores ERROR after the end of the peer's items, and would
			// hold the fragments
			this.connection.dispatcher().deliver(CancelFrameCodec.encode(FrameAllocator.INSTANCE, streamId));
		}
		this.streams.forget(streamId);
		int data = frame.readableBytes() - FrameShape.HEADER - Integer.BYTES;
		RpcException failure = (streamId != 0) ? this.limits.excess(0, data) : null;
		return failure == null || reject(streamId, FrameType.ERROR, true, failure);
	}

	private boolean admitOther(ByteBuf frame, FrameType type) {
		int length = frame.readableBytes() - FrameShape.HEADER;
		if (length <= this.limits.maxMetadata()) {
			return true;
		}
		return close("its %s has %d bytes, but only %d are allowed by '%s'".formatted(type, length,
				this.limits.maxMetadata(), this.limits.metadataKey()));
	}

	private boolean admitSetup(ByteBuf frame, int flags) {
		RSocketErrorException failure = this.setup.check(frame, flags);
		if (failure != null) {
			this.connection.reject(failure);
		}
		return failure == null;
	}

	/** Fail one stream, and return false. */
	private boolean reject(int streamId, FrameType opened, boolean last, RpcException failure) {
		this.streams.end(streamId);
		logger.debug("Rejecting a payload from {} on stream {}: {}", this.connection.remoteAddress(), streamId,
				failure.getMessage());
		CustomRSocketException error = new CustomRSocketException(failure.status().errorCode(),
				WireErrors.data(failure, null));
		boolean local = this.streams.isLocal(streamId);
		boolean request = !local && opened != FrameType.PAYLOAD && opened != FrameType.ERROR;
		this.connection.dispatcher()
			.deliver(request ? CancelFrameCodec.encode(FrameAllocator.INSTANCE, streamId)
					: ErrorFrameCodec.encode(FrameAllocator.INSTANCE, streamId, error));
		if (request && opened == FrameType.REQUEST_FNF) {
			this.connection.oneWayDropped(failure);
		}
		else if (opened != FrameType.ERROR) {
			this.connection.sendFrame(streamId, local ? CancelFrameCodec.encode(FrameAllocator.INSTANCE, streamId)
					: ErrorFrameCodec.encode(FrameAllocator.INSTANCE, streamId, error));
		}
		if (!last) {
			this.streams.awaitRest(streamId, opened);
		}
		return false;
	}

	// Counted per payload, because many callers may share the connection
	private boolean dropFragment(int streamId, Reassembly payload, boolean last, ByteBuf frame) {
		if (last) {
			this.streams.forget(streamId);
		}
		// The sender of REQUEST_FNF does not learn of the rejection
		long limit = (payload.opened() == FrameType.REQUEST_FNF) ? Integer.MAX_VALUE : this.limits.maxDropped();
		return payload.drop(frame.readableBytes()) > limit
				&& close("it keeps sending a payload that was rejected; see '%s'".formatted(this.limits.payloadKey()));
	}

}
