package io.rpcnet.internal.client;

import java.util.HashMap;
import java.util.Map;

import io.netty.buffer.ByteBuf;
import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.balancer.discovery.DirectorNodes;
import io.rpcnet.internal.balancer.node.Attempt;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.contract.KotlinElements;
import io.rpcnet.internal.wire.ArgumentForm;
import io.rpcnet.internal.wire.Baggage;
import io.rpcnet.internal.wire.OwnedPayload;
import io.rpcnet.internal.wire.RouteMetadata;
import io.rpcnet.internal.wire.RouteMetadata.Destination;
import io.rpcnet.internal.wire.Voucher;

/**
 * Encodes the request of a call, and decodes its responses.
 */
final class ClientPayloads {

	private ClientPayloads() {
	}

	/**
	 * Create a request with the plain arguments.
	 * @param now the time in nanoseconds of {@code System.nanoTime()}
	 */
	static Payload request(ClientCall call, Attempt attempt, long now) {
		return request(call, attempt, encodeArguments(call), now);
	}

	/**
	 * Create a request with the given data.
	 * @param now the time in nanoseconds of {@code System.nanoTime()}
	 */
	static Payload request(ClientCall call, Attempt attempt, ByteBuf data, long now) {
		return request(call, attempt, call.policy().metadata(), data, now);
	}

	/**
	 * Create the request of a channel from its first item. An empty item is marked,
	 * because an empty stream also begins without data. A forwarded request keeps the
	 * form that its caller has stated.
	 */
	static Payload firstItem(ClientCall call, Attempt attempt, ByteBuf item) {
		RouteMetadata usual = call.policy().metadata();
		RouteMetadata metadata = (item.isReadable() || call.isForwarded()) ? usual : usual.with(ArgumentForm.ITEM);
		return request(call, attempt, metadata, item, System.nanoTime());
	}

	private static Payload request(ClientCall call, Attempt attempt, RouteMetadata metadata, ByteBuf data, long now) {
		NodeConnection chosen = attempt.chosen();
		DirectorNodes directors = (chosen != null) ? chosen.directors() : null;
		return OwnedPayload.of(data,
				metadata.encode(call.requestId(), call.deadline().remainingMillis(now), call.traceHeader(),
						(directors != null) ? call.tags() : Map.of(), entries(call, attempt), attempt.token(),
						destination(call, chosen)));
	}

	private static Map<String, String> entries(ClientCall call, Attempt attempt) {
		String voucher = attempt.voucher();
		String baggage = call.baggage();
		if (voucher == null && baggage == null) {
			return call.metadata();
		}
		Map<String, String> entries = new HashMap<>(call.metadata());
		if (voucher != null) {
			entries.put(Voucher.MIME_TYPE, voucher);
		}
		if (baggage != null) {
			entries.putIfAbsent(Baggage.MIME_TYPE, baggage);
		}
		return entries;
	}

	private static Destination destination(ClientCall call, @Nullable NodeConnection chosen) {
		boolean local = chosen == null || chosen.region() == null;
		if (call.isOneWay()) {
			return local ? Destination.THIS_REGION_ONE_WAY : Destination.OTHER_REGION_ONE_WAY;
		}
		return local ? Destination.THIS_REGION : Destination.OTHER_REGION;
	}

	private static ByteBuf encodeArguments(ClientCall call) {
		try {
			return call.recordRequest(call.encodeArguments());
		}
		catch (Error ex) {
			// Reactor would rethrow it
			throw ClientFailures.internal(call, "Cannot write the arguments of '%s': see the cause.", ex);
		}
	}

	/**
	 * Decode a response or an item of a stream, and release the payload.
	 * @return the value, or null when the method has no result
	 */
	static @Nullable Object decode(ClientCall call, Payload response) {
		call.requireRoomToForward(response.data());
		call.recordResponse(response.data());
		ValueCodec codec = call.clientMethod().codec().result();
		try {
			Object result = (codec != null) ? codec.decode(response.data()) : null;
			KotlinElements nulls = call.clientMethod().contractMethod().result().nulls();
			if (nulls != null && !nulls.acceptsElement(result)) {
				throw new RpcException(RpcStatus.INTERNAL, ClientFailures.NULL_RESULT);
			}
			return result;
		}
		catch (RpcException ex) {
			throw ClientFailures.create(call, RpcStatus.INTERNAL,
					"Cannot read the response of '%s'. %s".formatted(call.printableRoute(), ex.getMessage()), ex);
		}
		catch (Throwable ex) {
			throw ClientFailures.internal(call, "Cannot read the response of '%s': see the cause.", ex);
		}
		finally {
			response.release();
		}
	}

}
