package io.rpcnet.internal.frame;

import java.util.Set;
import java.util.function.Function;

import io.netty.buffer.ByteBuf;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import io.rsocket.Payload;
import io.rsocket.frame.ErrorFrameCodec;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.frame.PayloadFrameCodec;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.wire.BorrowedPayload;
import io.rpcnet.internal.wire.FrameAllocator;
import io.rpcnet.internal.wire.FramePayloads;
import io.rpcnet.internal.wire.WireErrors;

/**
 * Responds to the request-response calls of a connection, except for those that come in
 * fragments. It replaces the general responder of rsocket-java: most responses are ready
 * before the next request is read, so a call costs one object, and its response is
 * written directly into the batch that is sent.
 * <p>
 * Responses may be produced on any thread; everything else runs on the connection's event
 * loop.
 *
 * @see "RSocket protocol 1.0, Stream Sequences and Lifetimes, Request Response"
 */
public final class RequestResponseResponder implements StreamHandler {

	private static final Logger logger = LoggerFactory.getLogger(RequestResponseResponder.class);

	private final FrameSender sender;

	private final Function<Payload, Mono<Payload>> handler;

	private final int longestBody;

	/** Calls whose response was not ready at once, by stream id. */
	private final IntObjectMap<Response> waiting = new IntObjectHashMap<>();

	private boolean closed;

	/**
	 * Create a responder.
	 * @param sender sends the frames of the connection
	 * @param handler produces the responses, which must have no metadata
	 * @param fragmentSize the longest frame to send
	 */
	public RequestResponseResponder(FrameSender sender, Function<Payload, Mono<Payload>> handler, int fragmentSize) {
		this.sender = sender;
		this.handler = handler;
		this.longestBody = fragmentSize - FrameShape.OVERHEAD;
	}

	@Override
	public boolean tryHandle(ByteBuf frame) {
		FrameType type = FrameHeaderCodec.nativeFrameType(frame);
		if (type == FrameType.REQUEST_RESPONSE && !FrameHeaderCodec.hasFollows(frame)) {
			respond(FrameHeaderCodec.streamId(frame), FramePayloads.DECODER.apply(frame));
			return true;
		}
		return type == FrameType.CANCEL && cancel(FrameHeaderCodec.streamId(frame));
	}

	@Override
	public int wholeType() {
		return FrameShape.REQUEST_RESPONSE;
	}

	@Override
	public boolean takes(int streamId) {
		return true;
	}

	@Override
	public void handle(int streamId, BorrowedPayload payload) {
		respond(streamId, payload);
	}

	@Override
	public Set<Integer> handledStreams() {
		return this.waiting.keySet();
	}

	private void respond(int streamId, Payload request) {
		if (this.waiting.containsKey(streamId)) {
			// Like rsocket-java, ignore a second request on an open stream
			return;
		}
		Response response = new Response(streamId);
		try {
			this.handler.apply(request).subscribe(response);
		}
		catch (Throwable ex) {
			response.onError(WireErrors.encode(WireErrors.disclose(ex, null), null));
		}
		if (!response.over) {
			this.waiting.put(streamId, response);
			if (this.closed) {
				cancel(streamId);
			}
		}
	}

	private boolean cancel(int streamId) {
		Response response = this.waiting.remove(streamId);
		if (response != null) {
			response.cancel();
		}
		return response != null;
	}

	@Override
	public boolean isIdle() {
		return this.waiting.isEmpty();
	}

	@Override
	public void close() {
		this.closed = true;
		Response[] left = this.waiting.values().toArray(Response[]::new);
		this.waiting.clear();
		for (Response response : left) {
			response.cancel();
		}
	}

	/**
	 * The response to one request.
	 */
	private final class Response implements CoreSubscriber<Payload>, LateFrame {

		private final int streamId;

		private volatile @Nullable Subscription subscription;

		private volatile boolean over;

		private @Nullable Payload payload;

		private @Nullable Throwable failure;

		private Response(int streamId) {
			this.streamId = streamId;
		}

		@Override
		public void onSubscribe(Subscription subscription) {
			this.subscription = subscription;
			// This sets the subscription and then reads the flag; cancel() does the
			// reverse. So one of the two always cancels
			if (this.over) {
				subscription.cancel();
			}
			else {
				subscription.request(Long.MAX_VALUE);
			}
		}

		@Override
		public void onNext(Payload payload) {
			if (this.over) {
				payload.release();
				return;
			}
			this.payload = payload;
			send();
		}

		@Override
		public void onComplete() {
			if (!this.over) {
				send();
			}
		}

		@Override
		public void onError(Throwable failure) {
			if (this.over) {
				logger.debug("A request failed after it had ended", UserCodeErrors.logged(failure));
				return;
			}
			this.failure = failure;
			send();
		}

		private void send() {
			// Set first, so that a call whose response is sent is never added to those
			// that wait
			this.over = true;
			RequestResponseResponder.this.sender.send(this);
		}

		private void cancel() {
			if (this.over) {
				return;
			}
			// A response that is produced at this moment is still sent, and the caller
			// ignores it
			this.over = true;
			Subscription upstream = this.subscription;
			if (upstream != null) {
				upstream.cancel();
			}
		}

		@Override
		public void write() {
			if (!RequestResponseResponder.this.waiting.isEmpty()) {
				RequestResponseResponder.this.waiting.remove(this.streamId);
			}
			Payload response = this.payload;
			if (response != null) {
				write(response.data());
				response.release();
			}
			else {
				RequestResponseResponder.this.sender.append((this.failure != null)
						? ErrorFrameCodec.encode(FrameAllocator.INSTANCE, this.streamId, this.failure)
						: PayloadFrameCodec.encodeComplete(FrameAllocator.INSTANCE, this.streamId));
			}
		}

		private void write(ByteBuf data) {
			int longest = RequestResponseResponder.this.longestBody;
			if (data.readableBytes() <= longest) {
				RequestResponseResponder.this.sender.append(this.streamId, FrameShape.RESPONSE, null, data);
				return;
			}
			ByteBuf rest = data.slice();
			while (rest.isReadable()) {
				int length = Math.min(longest, rest.readableBytes());
				boolean last = length == rest.readableBytes();
				RequestResponseResponder.this.sender.append(PayloadFrameCodec.encode(FrameAllocator.INSTANCE,
						this.streamId, !last, last, true, null, rest.readRetainedSlice(length)));
			}
		}

	}

}
