package io.rpcnet.internal.wire;

import java.time.Duration;
import java.util.Map;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A request that this library makes for itself. It belongs to no call of the application,
 * and must not appear among its traces.
 *
 * @param route the route to call
 * @param data the payload
 * @param requestId the id that both sides log
 * @param time how long the other node may work on it
 * @param entries further metadata, text by MIME type
 * @param token the token of the request, or null for the connection's
 */
public record InternalRequest(RouteMetadata route, byte[] data, String requestId, Duration time,
		Map<String, String> entries, @Nullable BearerToken token) {

	private static final TraceParent UNTRACED = new TraceParent(0, 1, 1, 0);

	private static final byte[] NOTHING = {};

	/**
	 * Create a request without a payload.
	 */
	public static InternalRequest of(RouteMetadata route, Duration time) {
		return new InternalRequest(route, NOTHING, CallMetadata.newRequestId(), time, Map.of(), null);
	}

	/**
	 * Send the request when the response is subscribed to.
	 * @return the data of the response
	 */
	public Mono<byte[]> send(RSocket node) {
		return Mono.defer(() -> node.requestResponse(payload())).map(InternalRequest::data);
	}

	/**
	 * Open a stream when it is subscribed to.
	 * @return the data of each item
	 */
	public Flux<byte[]> stream(RSocket node) {
		return Flux.defer(() -> node.requestStream(payload())).map(InternalRequest::data);
	}

	private Payload payload() {
		return OwnedPayload.of(Unpooled.wrappedBuffer(this.data),
				this.route.encode(this.requestId, this.time.toMillis(), UNTRACED, Map.of(), this.entries, this.token,
						RouteMetadata.Destination.THIS_REGION));
	}

	private static byte[] data(Payload response) {
		try {
			return ByteBufUtil.getBytes(response.data());
		}
		finally {
			response.release();
		}
	}

}
