package io.rpcnet.internal.frame;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.util.collection.IntObjectHashMap;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.frame.PayloadFrameCodec;
import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.memory.MemoryBudget.Reservation;
import io.rpcnet.internal.wire.FrameAllocator;

/**
 * The streams of one connection: which are open, and which payloads have arrived in part.
 * Used on the event loop only.
 */
final class StreamTable {

	/** Memory that a fragment takes beside its bytes. */
	private static final int FRAGMENT_OVERHEAD = 128;

	/** The size of a hash table for 10,000 streams, the default limit. */
	private static final int SLOTS = 1 << 15;

	/** Ids that are not chosen to collide put about two streams into a slot, at most. */
	private static final int MAX_STREAMS_PER_SLOT = 64;

	private final FrameConnection connection;

	private final StreamOrder order;

	private final RemoteStreams remote = new RemoteStreams();

	/** Payloads of which the last fragment has not arrived, by stream id. */
	private final IntObjectHashMap<Reassembly> partial = new IntObjectHashMap<>();

	/**
	 * The types of this side's requests that await responses, other than those that a
	 * {@link StreamHandler} handles.
	 */
	private final IntObjectHashMap<FrameType> local = new IntObjectHashMap<>(2);

	/** How many of the partial payloads are rejected. */
	private int rejected;

	/** The memory of the partial payloads. */
	private final Reservation held;

	StreamTable(FrameConnection connection, boolean ofClient) {
		this.connection = connection;
		this.order = new StreamOrder(ofClient);
		this.held = connection.memory().reserve();
	}

	StreamOrder order() {
		return this.order;
	}

	/**
	 * Return whether this side opened a stream.
	 */
	boolean isLocal(int streamId) {
		return this.order.isLocal(streamId);
	}

	/**
	 * Return the memory that partial payloads take, in bytes.
	 */
	long held() {
		return this.held.bytes();
	}

	boolean hasPartial() {
		return !this.partial.isEmpty();
	}

	/**
	 * Return the partial payload of a stream, or null if there is none.
	 */
	@Nullable Reassembly partial(int streamId) {
		return this.partial.get(streamId);
	}

	/**
	 * Return a copy of all partial payloads, by stream id.
	 */
	List<Map.Entry<Integer, Reassembly>> partial() {
		return this.partial.entrySet().stream().map((entry) -> Map.entry(entry.getKey(), entry.getValue())).toList();
	}

	/**
	 * Return the partial payload of which most has arrived, or null if there is none.
	 */
	@Nullable Reassembly largestPartial() {
		Reassembly largest = null;
		for (Reassembly payload : this.partial.values()) {
			if (!payload.isRejected() && (largest == null || payload.held() > largest.held())) {
				largest = payload;
			}
		}
		return largest;
	}

	/**
	 * Return whether the peer has no stream open, other than those that a
	 * {@link StreamHandler} handles.
	 */
	boolean isIdle() {
		return this.remote.isEmpty() && this.partial.isEmpty();
	}

	boolean isInUse(int streamId) {
		return this.partial.containsKey(streamId) || this.remote.isOpen(streamId)
				|| this.connection.dispatcher().handledStreams().contains(streamId);
	}

	/**
	 * Return whether many open streams of the peer share a slot of a hash table. The
	 * tables here and in rsocket-java use the lowest bits of an id as its slot, and
	 * search from there one by one, so each frame would cost the event loop a long
	 * search.
	 */
	boolean hasCollisions() {
		Set<Integer> open = new HashSet<>(this.remote.ids());
		open.addAll(this.connection.dispatcher().handledStreams());
		this.partial.keySet().stream().filter((streamId) -> !isLocal(streamId)).forEach(open::add);
		int slots = Math.max(SLOTS, 2 * Integer.highestOneBit(open.size()));
		Map<Integer, Integer> streamsBySlot = new HashMap<>();
		open.forEach((streamId) -> streamsBySlot.merge(streamId % slots, 1, Integer::sum));
		return streamsBySlot.values().stream().anyMatch((streams) -> streams > MAX_STREAMS_PER_SLOT);
	}

	/**
	 * Return whether the receiver of a stream still wants items.
	 */
	boolean wantsItems(int streamId) {
		return isLocal(streamId) ? this.local.containsKey(streamId) || this.connection.dispatcher().awaits(streamId)
				: this.remote.takesItems(streamId);
	}

	/**
	 * Record an accepted frame.
	 */
	void received(int streamId, FrameType type, int flags) {
		if (streamId != 0 && !isLocal(streamId)) {
			this.remote.received(streamId, type, flags);
		}
		else if (type == FrameType.ERROR || (type == FrameType.PAYLOAD && isLastResponse(streamId, flags))) {
			this.local.remove(streamId);
		}
	}

	private boolean isLastResponse(int streamId, int flags) {
		return (flags & FrameHeaderCodec.FLAGS_C) != 0
				|| ((flags & FrameHeaderCodec.FLAGS_F) == 0 && this.local.get(streamId) == FrameType.REQUEST_RESPONSE);
	}

	/**
	 * Make room for another partial payload. If there are too many, forget the rejected
	 * ones: most likely their senders have given up, and a late fragment does no harm.
	 * @return whether there is room
	 */
	boolean makeRoom(int limit) {
		if (this.partial.size() >= limit && this.rejected > 0) {
			this.partial.values().removeIf(Reassembly::isRejected);
			this.rejected = 0;
		}
		return this.partial.size() < limit;
	}

	/**
	 * Begin a partial payload.
	 * @param opened the type of its first frame
	 */
	Reassembly begin(int streamId, FrameType opened) {
		Reassembly payload = new Reassembly(opened, false);
		this.partial.put(streamId, payload);
		return payload;
	}

	/**
	 * Count a fragment of a partial payload.
	 * @param metadata the bytes of its metadata
	 * @param data the bytes of its data
	 * @param length the length of its frame
	 */
	void add(Reassembly payload, int metadata, int data, int length) {
		int cost = length + FRAGMENT_OVERHEAD;
		payload.add(metadata, data, cost);
		this.held.add(cost);
	}

	/**
	 * Remember that the rest of a rejected payload is still to come.
	 * @param opened the type of its first frame
	 */
	void awaitRest(int streamId, FrameType opened) {
		this.partial.put(streamId, new Reassembly(opened, true));
		this.rejected++;
	}

	/**
	 * Forget the partial payload of a stream, if there is one.
	 */
	void forget(int streamId) {
		Reassembly payload = this.partial.isEmpty() ? null : this.partial.remove(streamId);
		if (payload != null) {
			release(payload);
			this.rejected -= payload.isRejected() ? 1 : 0;
		}
	}

	private void release(Reassembly payload) {
		this.held.add(-payload.held());
		this.connection.memory().end(payload);
	}

	/**
	 * Forget all partial payloads, as the connection reads no more.
	 */
	void close() {
		this.partial.values().forEach(this::release);
		this.partial.clear();
		this.rejected = 0;
	}

	/**
	 * End a stream in both directions.
	 */
	void end(int streamId) {
		forget(streamId);
		this.local.remove(streamId);
		this.remote.end(streamId, RemoteStreams.BOTH);
	}

	/**
	 * Record a frame that is being sent.
	 */
	void sent(ByteBuf frame) {
		int streamId = frame.getInt(frame.readerIndex());
		this.order.sent(streamId);
		int typeAndFlags = frame.getUnsignedShort(frame.readerIndex() + Integer.BYTES);
		int type = typeAndFlags >> FrameShape.TYPE_SHIFT;
		boolean error = type == FrameType.ERROR.getEncodedType();
		boolean cancel = type == FrameType.CANCEL.getEncodedType();
		if (error || (cancel && isLocal(streamId))) {
			end(streamId);
		}
		else if (isLocal(streamId)) {
			FrameType opened = FrameShape.type(typeAndFlags);
			if (opened != null && opened.isRequestType() && opened != FrameType.REQUEST_FNF) {
				this.local.put(streamId, opened);
			}
		}
		else if (cancel) {
			this.connection.execute(() -> endItems(streamId));
		}
		else if (type == FrameType.PAYLOAD.getEncodedType() && (typeAndFlags & FrameHeaderCodec.FLAGS_C) != 0) {
			this.remote.end(streamId, RemoteStreams.RESPONSES);
		}
	}

	// After our CANCEL the peer may stop in the middle of an item, and RSocket would keep
	// its fragments until all responses are sent
	private void endItems(int streamId) {
		this.remote.end(streamId, RemoteStreams.ITEMS);
		this.connection.dispatcher().deliver(PayloadFrameCodec.encodeComplete(FrameAllocator.INSTANCE, streamId));
		if (this.partial.containsKey(streamId)) {
			forget(streamId);
			// After COMPLETE, a last fragment makes RSocket drop the item
			this.connection.dispatcher()
				.deliver(PayloadFrameCodec.encode(FrameAllocator.INSTANCE, streamId, false, false, true, null,
						Unpooled.EMPTY_BUFFER));
		}
	}

}
