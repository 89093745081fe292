package io.rpcnet.internal.frame;

import java.nio.channels.ClosedChannelException;
import java.util.LinkedList;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.function.IntSupplier;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import io.rsocket.Payload;
import io.rsocket.frame.CancelFrameCodec;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;

import io.rpcnet.internal.wire.BorrowedPayload;
import io.rpcnet.internal.wire.FrameAllocator;
import io.rpcnet.internal.wire.FramePayloads;
import io.rpcnet.internal.wire.NotExecutedException;
import io.rpcnet.internal.wire.WireErrors;

/**
 * Sends request-response calls over a connection and receives their responses, except for
 * requests that need fragments. It replaces the general requester of rsocket-java: it
 * creates fewer objects, and writes each request directly into the batch that is sent.
 * <p>
 * Calls may be started and cancelled on any thread; everything else runs on the
 * connection's event loop. The metadata of responses is dropped.
 *
 * @see "RSocket protocol 1.0, Stream Sequences and Lifetimes, Request Response"
 */
public final class RequestResponseRequester implements StreamHandler {

	private final FrameSender sender;

	private final IntSupplier streamIds;

	private final int longestBody;

	private final IntObjectMap<Call> open = new IntObjectHashMap<>();

	private final PacedRequests paced = new PacedRequests();

	private boolean closed;

	/**
	 * Create a requester.
	 * @param sender sends the frames of the connection
	 * @param streamIds returns the stream id for the next call, or throws the exception
	 * that ended the connection
	 * @param fragmentSize the longest frame to send
	 */
	public RequestResponseRequester(FrameSender sender, IntSupplier streamIds, int fragmentSize) {
		this.sender = sender;
		this.streamIds = streamIds;
		this.longestBody = fragmentSize - FrameShape.OVERHEAD - FrameShape.METADATA_LENGTH_BYTES;
	}

	/**
	 * Return whether a request fits in one frame.
	 * @param payload the payload of the request
	 * @return whether {@link #request} accepts it
	 */
	public boolean takes(Payload payload) {
		int metadata = payload.metadata().readableBytes();
		return metadata <= FrameLimits.COPY_LIMIT && metadata + payload.data().readableBytes() <= this.longestBody;
	}

	/**
	 * Return a call, which sends its request when the response is requested.
	 * @param payload the payload of the request, released by the call
	 * @return the response, for one subscriber. It may be a {@link BorrowedPayload},
	 * which must be read or kept before it is passed to another thread
	 */
	public Mono<Payload> request(Payload payload) {
		return new Call(payload, false);
	}

	/**
	 * Return a call like {@link #request}, whose request waits like the item of a stream
	 * while the connection is congested. Other calls overtake it.
	 */
	public Mono<Payload> requestPaced(Payload payload) {
		return new Call(payload, true);
	}

	/** Send the requests that wait, before anything that is sent after this call. */
	public void sendPaced() {
		this.sender.send(() -> this.paced.send(Long.MAX_VALUE));
	}

	@Override
	public boolean tryHandle(ByteBuf frame) {
		int streamId = FrameHeaderCodec.streamId(frame);
		Call call = (streamId != 0) ? this.open.get(streamId) : null;
		if (call == null) {
			return false;
		}
		FrameType type = FrameHeaderCodec.nativeFrameType(frame);
		if (type == FrameType.PAYLOAD) {
			call.received(frame);
		}
		else if (type == FrameType.ERROR) {
			this.open.remove(streamId);
			call.fail(WireErrors.read(streamId, frame));
		}
		return true;
	}

	@Override
	public int wholeType() {
		return FrameShape.RESPONSE;
	}

	@Override
	public boolean takes(int streamId) {
		Call call = this.open.get(streamId);
		return call != null && call.fragments == null;
	}

	@Override
	public void handle(int streamId, BorrowedPayload response) {
		Call call = this.open.remove(streamId);
		if (call != null) {
			call.complete(response);
		}
	}

	@Override
	public Set<Integer> handledStreams() {
		return Set.of();
	}

	@Override
	public boolean isIdle() {
		return this.open.isEmpty();
	}

	@Override
	public void close() {
		this.closed = true;
		// They fail as not executed
		this.sender.execute(() -> this.paced.send(Long.MAX_VALUE));
		Call[] left = this.open.values().toArray(Call[]::new);
		this.open.clear();
		for (Call call : left) {
			// In separate tasks, so that an exception of one caller affects no other
			this.sender.execute(() -> call.fail(loss()));
		}
	}

	// Only rsocket-java knows whether its keepalive has ended the connection
	private Throwable loss() {
		try {
			int unused = this.streamIds.getAsInt();
		}
		catch (RuntimeException ex) {
			if (WireErrors.isSilence(ex)) {
				return ex;
			}
		}
		return new ClosedChannelException();
	}

	/** The requests that wait until the connection is clear, as one stream. */
	private final class PacedRequests implements PacedStream {

		private static final int BYTES_AT_ONCE = 16 * 1024;

		private final Queue<Call> calls = new LinkedList<>();

		private boolean scheduled;

		private void add(Call call) {
			this.calls.add(call);
			schedule();
		}

		private void schedule() {
			if (!this.scheduled && !this.calls.isEmpty()) {
				this.scheduled = true;
				RequestResponseRequester.this.sender.whenClear(0, this);
			}
		}

		@Override
		public long requestItems() {
			this.scheduled = false;
			long sent = send(BYTES_AT_ONCE);
			schedule();
			return sent;
		}

		private long send(long bytes) {
			long sent = 0;
			while (sent < bytes && !this.calls.isEmpty()) {
				Call next = this.calls.remove();
				sent += next.payload.metadata().readableBytes() + next.payload.data().readableBytes();
				RequestResponseRequester.this.sender.send(next);
			}
			return sent;
		}

	}

	/**
	 * One call, which is also its subscription.
	 */
	private final class Call extends Mono<Payload> implements Subscription, LateFrame {

		private static final AtomicIntegerFieldUpdater<Call> STATE = AtomicIntegerFieldUpdater.newUpdater(Call.class,
				"state");

		private static final int NEW = 0;

		private static final int REQUESTED = 1;

		private static final int SENT = 2;

		private static final int OVER = 3;

		private final Payload payload;

		private @Nullable CoreSubscriber<? super Payload> actual;

		/** Whether the request has yet to pass the paced requests. */
		private boolean waits;

		private volatile int state;

		/** Set before the state becomes {@link #SENT}. */
		private int streamId;

		private @Nullable CompositeByteBuf fragments;

		private Call(Payload payload, boolean waits) {
			this.payload = payload;
			this.waits = waits;
		}

		@Override
		public void subscribe(CoreSubscriber<? super Payload> actual) {
			if (this.actual != null) {
				Operators.error(actual, new IllegalStateException("A request allows only one subscriber"));
				return;
			}
			this.actual = actual;
			actual.onSubscribe(this);
		}

		@Override
		public void request(long n) {
			if (Operators.validate(n) && STATE.compareAndSet(this, NEW, REQUESTED)) {
				RequestResponseRequester.this.sender.send(this);
			}
		}

		@Override
		public void write() {
			if (this.waits && !RequestResponseRequester.this.closed) {
				this.waits = false;
				RequestResponseRequester.this.paced.add(this);
				return;
			}
			try {
				send();
			}
			finally {
				this.payload.release();
			}
		}

		private void send() {
			if (this.state == OVER) {
				return;
			}
			if (RequestResponseRequester.this.closed) {
				fail(new NotExecutedException("The connection was lost before the call was sent.", null));
				return;
			}
			try {
				this.streamId = nextStreamId();
			}
			catch (RuntimeException ex) {
				fail(reactor.core.Exceptions.unwrap(ex));
				return;
			}
			if (STATE.compareAndSet(this, REQUESTED, SENT)) {
				RequestResponseRequester.this.open.put(this.streamId, this);
				ByteBuf metadata = this.payload.hasMetadata() ? this.payload.metadata() : null;
				RequestResponseRequester.this.sender.append(this.streamId,
						FrameShape.REQUEST_RESPONSE | ((metadata != null) ? FrameHeaderCodec.FLAGS_M : 0), metadata,
						this.payload.data());
			}
		}

		private int nextStreamId() {
			int id = RequestResponseRequester.this.streamIds.getAsInt();
			while (RequestResponseRequester.this.open.containsKey(id)) {
				// After 2^30 streams the ids start again from the first
				id = RequestResponseRequester.this.streamIds.getAsInt();
			}
			return id;
		}

		private void received(ByteBuf frame) {
			int flags = FrameHeaderCodec.flags(frame);
			boolean next = (flags & FrameHeaderCodec.FLAGS_N) != 0;
			if (next && (flags & (FrameHeaderCodec.FLAGS_F | FrameHeaderCodec.FLAGS_C)) == FrameHeaderCodec.FLAGS_F) {
				add(frame);
				return;
			}
			RequestResponseRequester.this.open.remove(this.streamId);
			if (next && this.fragments != null) {
				add(frame);
				complete(FramePayloads.ofData(this.fragments));
			}
			else {
				complete(next ? FramePayloads.ofData(FramePayloads.data(frame)) : null);
			}
		}

		private void add(ByteBuf frame) {
			if (this.fragments == null) {
				this.fragments = FrameAllocator.INSTANCE.compositeBuffer();
			}
			this.fragments.addComponent(true, FramePayloads.data(frame));
		}

		private void complete(@Nullable Payload response) {
			CoreSubscriber<? super Payload> target = end();
			if (target == null) {
				return;
			}
			if (response != null) {
				target.onNext(response);
			}
			target.onComplete();
		}

		private void fail(Throwable failure) {
			CoreSubscriber<? super Payload> target = end();
			if (target != null) {
				target.onError(failure);
			}
		}

		private @Nullable CoreSubscriber<? super Payload> end() {
			return (STATE.getAndSet(this, OVER) != OVER) ? this.actual : null;
		}

		@Override
		public void cancel() {
			int before = STATE.getAndSet(this, OVER);
			if (before == NEW) {
				this.payload.release();
			}
			else if (before == SENT && RequestResponseRequester.this.sender.isOnLoop()) {
				giveUp();
			}
			else if (before == SENT) {
				RequestResponseRequester.this.sender.execute(this::giveUp);
			}
		}

		private void giveUp() {
			if (RequestResponseRequester.this.open.remove(this.streamId) != null) {
				RequestResponseRequester.this.sender
					.send(CancelFrameCodec.encode(FrameAllocator.INSTANCE, this.streamId));
			}
		}

	}

}
