package io.rpcnet.internal.frame;

import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.rsocket.frame.ErrorFrameCodec;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.wire.FrameAllocator;
import io.rpcnet.internal.wire.WireErrors;

/**
 * Sends the frames of one connection, each after its length in three bytes.
 * <p>
 * <b>Threads.</b> Frames may be sent from any thread; everything else runs on the
 * channel's event loop. Frames from other threads wait in one queue. The event loop
 * empties it before it writes a frame of its own, so frames leave in the order in which
 * they were sent. Frames that are sent while one read is handled leave in one flush.
 * <p>
 * <b>Buffers.</b> The sender releases each frame. It copies small frames into a batch,
 * the only pooled buffer, which the channel owns once it is written.
 *
 * @see "RSocket protocol 1.0, Framing Protocol"
 */
public final class FrameSender {

	private static final Logger logger = LoggerFactory.getLogger(FrameSender.class);

	private static final int LENGTH_BYTES = 3;

	private static final int BATCH_SIZE = 16 * 1024;

	/** The most bytes that a frame has beside its data, for items of a stream. */
	static final int FRAME_OVERHEAD = 32;

	private final Channel channel;

	private final StreamTable streams;

	private final int longestFragment;

	private final long maxUnsent;

	private final Runnable listener;

	/** Linked, as Netty's queue of arrays takes 4.7 KB even while it is empty. */
	private final Queue<LateFrame> handedOver = new ConcurrentLinkedQueue<>();

	private final AtomicBoolean drainScheduled = new AtomicBoolean();

	private final FragmentQueue fragments;

	private final @Nullable UnsentResponses responses;

	private final SendPacer pacer;

	private @Nullable ByteBuf batch;

	private boolean backlogged;

	private boolean reading;

	private boolean flushScheduled;

	private boolean hasSent;

	private boolean written;

	/** The head of the channel's queue at the last check of an upload. */
	private QueueHead head = QueueHead.EMPTY;

	private @Nullable ByteBuf last;

	private @Nullable ChannelPromise finished;

	private boolean over;

	/**
	 * Create a sender.
	 * @param streams records which streams the sent frames open and end
	 * @param limits specifies how much may be unsent before reading from the peer pauses
	 * @param clock the time in nanoseconds, like {@code System.nanoTime()}
	 * @param responses counts what is unsent, or null for a client, whose requests are
	 * counted where they come from
	 * @param listener called when {@link #isBacklogged()} changes
	 */
	FrameSender(Channel channel, StreamTable streams, FrameLimits limits, LongSupplier clock,
			@Nullable UnsentResponses responses, Runnable listener) {
		this.channel = channel;

		this.streams = streams;
		this.longestFragment = limits.fragmentSize();
		this.responses = responses;
		this.fragments = new FragmentQueue((responses != null) ? responses::add : (bytes) -> {
		});
		this.pacer = new SendPacer(this, channel, this.fragments, clock);
		// A client never stops reading: two sides that each wait for the other to read
		// would wait forever
		this.maxUnsent = limits.areOfClient() ? Long.MAX_VALUE : limits.maxUnsent();
		this.listener = listener;
	}

	/**
	 * Send a frame and release it. May be called on any thread.
	 */
	void send(ByteBuf toSend) {
		if (isOnLoop()) {
			appendHandedOver();
			append(toSend);
			flushSoon();
		}
		else {
			handOver(() -> append(toSend));
		}
	}

	/**
	 * Send a frame that is written when its turn comes, after all frames sent before. May
	 * be called on any thread.
	 */
	void send(LateFrame toSend) {
		if (isOnLoop()) {
			appendHandedOver();
			toSend.write();
			flushSoon();
		}
		else {
			handOver(toSend);
		}
	}

	/**
	 * Handle a received frame, which may confirm that something sent has arrived.
	 */
	void received(ByteBuf frame) {
		this.pacer.received(frame);
	}

	boolean isOnLoop() {
		return this.channel.eventLoop().inEventLoop();
	}

	private void handOver(LateFrame toSend) {
		this.handedOver.add(toSend);
		if (this.drainScheduled.compareAndSet(false, true)) {
			execute(this::drain);
		}
	}

	/**
	 * Run a task on the event loop, in a later turn of it. If the event loop has ended,
	 * the task is dropped. May be called on any thread.
	 */
	void execute(Runnable task) {
		try {
			this.channel.eventLoop().execute(task);
		}
		catch (RejectedExecutionException ex) {
			// The channel has ended with its event loop; unsent frames are heap garbage
			logger.trace("Event loop has shut down", ex);
		}
	}

	private void drain() {
		this.drainScheduled.set(false);
		appendHandedOver();
		if (!this.reading) {
			flush();
		}
	}

	private void appendHandedOver() {
		for (LateFrame next = this.handedOver.poll(); next != null; next = this.handedOver.poll()) {
			next.write();
		}
	}

	/**
	 * Write a frame and release it, or queue it if it is a fragment or its stream has
	 * fragments queued.
	 */
	void append(ByteBuf toSend) {
		if (!isOpen()) {

			toSend.release();
			return;
		}
		if (this.fragments.isEmpty() && toSend.readableBytes() <= FrameLimits.COPY_LIMIT) {
			// The usual case: not a fragment, and no fragments are queued
			write(toSend);
			return;
		}
		int streamId = FrameHeaderCodec.streamId(toSend);
		if (toSend.readableBytes() > FrameLimits.FRAGMENT_SIZE
				&& FrameHeaderCodec.nativeFrameType(toSend) == FrameType.ERROR) {
			append(shortened(streamId, toSend));
			return;
		}
		// CANCEL from a responder ends what it receives, not what it sends
		if (FrameHeaderCodec.nativeFrameType(toSend) == FrameType.CANCEL && this.streams.isLocal(streamId)) {
			drop(streamId);
		}
		if (!this.fragments.offer(streamId, toSend)) {
			write(toSend);
		}
	}

	// The peer would close the connection because of a frame that is too long
	private static ByteBuf shortened(int streamId, ByteBuf error) {
		try {
			byte[] data = WireErrors.shorten(ErrorFrameCodec.dataUtf8(error)).getBytes(StandardCharsets.UTF_8);
			return FrameHeaderCodec.encode(FrameAllocator.INSTANCE, streamId, FrameType.ERROR, 0)
				.writeInt(ErrorFrameCodec.errorCode(error))
				.writeBytes(data);
		}
		finally {
			error.release();
		}
	}

	private boolean isOpen() {
		return !this.over && this.channel.isActive();
	}

	/**
	 * Drop the queued fragments of a stream that has ended.
	 */
	void drop(int streamId) {
		if (!this.fragments.isEmpty()) {
			this.fragments.drop(streamId);
			finishWhenSent();
		}
	}

	/**
	 * Write a frame at once, without the queue, and release it.
	 */
	void write(ByteBuf toSend) {
		this.hasSent = this.hasSent || FrameHeaderCodec.nativeFrameType(toSend) != FrameType.KEEPALIVE;
		this.streams.sent(toSend);

		int length = toSend.readableBytes();
		// A long frame is copied in part: then its header is in one TLS record with the
		// length, and the receiver can choose how to read the rest
		int copied = Math.min(length, FrameLimits.COPY_LIMIT);
		ByteBuf target = batch(LENGTH_BYTES + copied);
		target.writeMedium(length);
		// For a composite frame this copies each part; writeBytes
		// would create NIO buffers
		toSend.readBytes(target, copied);
		if (copied < length) {
			writeBatch();
			this.channel.write(toSend, this.channel.voidPromise());
		}
		else {
			toSend.release();
		}
	}

	/**
	 * Write a frame from its parts, of which small ones are copied. It is written at
	 * once, so its stream must have no fragments queued.
	 * @param typeAndFlags the two bytes after the stream id, including the metadata flag
	 * if there is metadata
	 * @param metadata up to {@link FrameLimits#COPY_LIMIT} bytes, or null for none; not
	 * released
	 * @param data not released
	 */
	void append(int streamId, int typeAndFlags, @Nullable ByteBuf metadata, ByteBuf data) {
		if (!isOpen()) {
			return;
		}
		this.hasSent = true;
		this.streams.order().sent(streamId);
		int beside = FrameShape.HEADER
				+ ((metadata != null) ? FrameShape.METADATA_LENGTH_BYTES + metadata.readableBytes() : 0);
		int length = data.readableBytes();
		int copied = Math.min(length, FrameLimits.COPY_LIMIT);
		ByteBuf target = batch(LENGTH_BYTES + beside + copied);
		target.writeMedium(beside + length).writeInt(streamId).writeShort(typeAndFlags);
		if (metadata != null) {
			target.writeMedium(metadata.readableBytes());
			metadata.getBytes(metadata.readerIndex(), target, metadata.readableBytes());
		}
		int start = data.readerIndex();
		data.getBytes(start, target, copied);
		if (copied < length) {
			writeBatch();
			this.channel.write(data.retainedSlice(start + copied, length - copied), this.channel.voidPromise());
		}
	}

	/**
	 * Copy a small item of a stream into the batch, without creating a frame for it. May
	 * be called on any thread, but succeeds only on the event loop.
	 * @param data the data of an item without metadata; not released
	 * @return false if the item was not written, and has to be sent as a frame
	 */
	boolean tryWriteItem(int streamId, ByteBuf data) {
		int size = data.readableBytes();
		if (size > FrameLimits.COPY_LIMIT || needsFragments(size) || !isOnLoop()) {
			return false;
		}
		// Earlier items of the stream may come from other threads, or wait as fragments
		appendHandedOver();
		if (!this.fragments.isEmpty()) {
			return false;
		}
		append(streamId, FrameShape.ITEM, null, data);
		flushSoon();
		return true;
	}

	private boolean needsFragments(int itemSize) {
		return itemSize > this.longestFragment - FRAME_OVERHEAD;
	}

	/** Return whether any frame was written since the last call. */
	boolean pollWritten() {
		boolean before = this.written;
		this.written = false;
		return before;
	}

	private ByteBuf batch(int room) {
		this.written = true;
		if (this.batch != null && this.batch.readableBytes() + room > BATCH_SIZE) {
			writeBatch();
		}
		if (this.batch == null) {
			this.batch = this.channel.alloc().directBuffer(BATCH_SIZE);
		}
		return this.batch;
	}

	private void writeBatch() {
		ByteBuf full = this.batch;
		if (full != null) {
			// Cleared first: a write that fails may close the connection, and so call
			// back here
			this.batch = null;
			this.channel.write(full, this.channel.voidPromise());
		}
	}

	/**
	 * Delay flushing until {@link #endRead()}.
	 */
	void beginRead() {
		this.reading = true;
	}

	void endRead() {
		this.reading = false;
		flush();
	}

	private void flushSoon() {
		// During a read, its end flushes. Otherwise wait for other frames of this turn
		if (!this.reading && !this.flushScheduled) {
			this.flushScheduled = true;
			execute(this::flush);
		}
	}

	void flush() {
		this.flushScheduled = false;
		appendHandedOver();
		writeBatch();
		this.channel.flush();
		writabilityChanged();
	}

	/**
	 * Send everything passed to this sender before, including queued fragments, and
	 * nothing after it.
	 * @param last a frame to send at the end, or null for none
	 * @return completes when all is written, and fails if that is impossible
	 */
	ChannelFuture finish(@Nullable ByteBuf last) {
		ChannelPromise known = this.finished;
		if (known != null) {
			return known;
		}
		ChannelPromise promise = this.channel.newPromise();
		flush();
		this.last = last;
		this.finished = promise;
		finishWhenSent();
		return promise;
	}

	/**
	 * Send the last frame if {@link #finish} was called and no fragments are queued.
	 */
	void finishWhenSent() {
		if (this.finished != null && !this.over && this.fragments.isEmpty()) {
			if (this.last != null) {
				append(this.last);
			}
			writeBatch();
			this.over = true;
			this.channel.writeAndFlush(Unpooled.EMPTY_BUFFER, this.finished);
		}
	}

	/**
	 * Return the number of bytes that the operating system has not taken yet, including
	 * queued fragments.
	 */
	long unsent() {
		return this.fragments.bytes() + inChannel();
	}

	private long inChannel() {
		ChannelOutboundBuffer buffer = this.channel.unsafe().outboundBuffer();
		return (buffer != null) ? buffer.totalPendingWriteBytes() : 0;
	}

	void countChannel() {
		if (this.responses != null) {
			this.responses.setInChannel((this.channel.isWritable() || !this.channel.isActive()) ? 0 : inChannel());
		}
	}

	/**
	 * Return whether an upload still makes progress: the operating system has taken
	 * queued bytes since the last call, or the peer may still be receiving fragments.
	 * Until then it cannot respond. Call on the event loop.
	 * @return whether what is sent now would only wait behind other bytes
	 */
	public boolean pollUploadProgress() {
		QueueHead before = this.head;
		this.head = head();
		return before.hasMovedTo(this.head) || this.pacer.isUnderWay();
	}

	QueueHead head() {
		ChannelOutboundBuffer buffer = this.channel.unsafe().outboundBuffer();
		return (buffer != null) ? new QueueHead(buffer.current(), buffer.currentProgress()) : QueueHead.EMPTY;
	}

	/**
	 * Return whether the peer leaves too much unread. Nothing is read from it meanwhile.
	 */
	boolean isBacklogged() {
		return this.backlogged;
	}

	/**
	 * Return whether any frame but KEEPALIVE was sent since the last call.
	 * @return whether anything was sent
	 */
	public boolean getAndClearSent() {
		boolean before = this.hasSent;
		this.hasSent = false;
		return before;
	}

	/**
	 * Let a stream produce more items in a later turn of the event loop, once the
	 * connection can send them. If it closes before, the stream is forgotten.
	 * @param size the size of its items in bytes
	 */
	void whenClear(int size, PacedStream stream) {
		this.pacer.whenClear(needsFragments(size), stream);
	}

	/**
	 * React to a change of the channel's writability, or of how much is unsent.
	 */
	void writabilityChanged() {
		countChannel();
		boolean writable = this.channel.isWritable();
		boolean tooMuch = (writable ? this.fragments.bytes() : unsent()) > this.maxUnsent;
		if (this.backlogged ? (writable && !tooMuch) : tooMuch) {
			this.backlogged = !this.backlogged;
			this.listener.run();
		}
		this.pacer.proceed();
	}

	/**
	 * Release what is unsent after the channel has closed.
	 */
	void close() {
		this.pacer.close();

		this.fragments.clear();
		countChannel();
		if (this.batch != null) {
			this.batch.release();
			this.batch = null;
		}
		appendHandedOver();
		finishWhenSent();
	}

}
