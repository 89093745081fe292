package io.rpcnet.internal.server;

import java.security.Principal;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.codec.MethodCodec;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.memory.MemoryBudget.Reservation;
import io.rpcnet.internal.wire.ArgumentForm;
import io.rpcnet.internal.wire.OwnedPayload;

/**
 * Reads the arguments of a call from its request and encodes its results, in the call's
 * {@link CallScope}.
 */
final class CallArguments {

	private CallArguments() {
	}

	/**
	 * Read the arguments of a call with a single payload.
	 * @param payload the payload, released here
	 */
	static @Nullable Object[] read(ServerCall call, Payload payload) {
		try {
			return read(call, payload.data());
		}
		finally {
			payload.release();
		}
	}

	private static @Nullable Object[] read(ServerCall call, ByteBuf values) {
		ContractMethod method = call.serviceMethod().contractMethod();
		@Nullable Object[] arguments = new Object[method.javaMethod().getParameterCount()];
		try {
			Reservation memory = call.admitArguments(values);
			call.codec().arguments().decode(values, call.argumentForm(), arguments);
			if (memory != null) {
				memory.decoded();
			}
		}
		catch (RpcException ex) {
			throw ServerFailures.logCodecFailure(call, ex);
		}
		call.acceptArguments();
		int context = method.contextPosition();
		if (context >= 0) {
			arguments[context] = call.context();
		}
		int caller = method.callerPosition();
		if (caller >= 0) {
			Principal principal = call.context().principal();
			arguments[caller] = method.javaMethod().getParameterTypes()[caller].isInstance(principal) ? principal
					: null;
		}
		return arguments;
	}

	/**
	 * Read the arguments of a call whose caller may send a stream.
	 * @param first the first payload, which holds the values if the method has any
	 * @param payloads all payloads, the first included, or null if the caller sends no
	 * stream
	 */
	static @Nullable Object[] read(ServerCall call, Payload first, @Nullable Flux<Payload> payloads) {
		if (payloads == null) {
			return read(call, first);
		}
		ContractMethod method = call.serviceMethod().contractMethod();
		ArgumentForm sent = call.argumentForm();
		boolean valuesFirst = sent == ArgumentForm.ARRAY || (!sent.isWithoutArguments() && !method.values().isEmpty());
		boolean itemFirst = sent == ArgumentForm.ITEM || (!valuesFirst && first.sliceData().isReadable());
		@Nullable Object[] arguments = read(call, valuesFirst ? first.sliceData() : Unpooled.EMPTY_BUFFER);
		ValueCodec codec = call.codec().item();
		Flux<Payload> items = itemFirst ? payloads : withoutFirst(payloads, !valuesFirst && codec.readsEmpty());
		ContractMethod.Stream stream = ServerCall.opened(method.stream());
		Flux<Object> decoded = new ServerRequestFlux(call, codec, items);
		arguments[stream.position()] = stream.adapter()
			.fromPublisher(call.serviceMethod().validated(decoded, stream.position(), arguments));
		return arguments;
	}

	private static Flux<Payload> withoutFirst(Flux<Payload> payloads, boolean emptyMayBeItem) {
		Flux<Payload> rest = payloads.skip(1);
		if (!emptyMayBeItem) {
			return rest;
		}
		// Unless it is marked, an empty first payload is an item only if others follow
		return rest.switchOnFirst(
				(signal, all) -> signal.hasValue() ? all.startWith(OwnedPayload.of(Unpooled.EMPTY_BUFFER)) : all);
	}

	/** Return whether serializing a result may read files, which event loops must not. */
	static boolean hasFileResults(ServerCall call) {
		return MethodCodec.readsFiles(call.codec().result());
	}

	/** Encode the result or an item. Return null if the method has none. */
	static @Nullable Payload encodeResult(ServerCall call, Object result) {
		ValueCodec results = call.codec().result();
		if (results == null) {
			return null;
		}
		ByteBuf data = (result instanceof ScopedHandler.Encoded encoded) ? encoded.data()
				: encodeValue(call, results, result);
		return OwnedPayload.of(admitResponse(call, data));
	}

	/** Count a response or an item, or release it and fail if there is no room for it. */
	static ByteBuf admitResponse(ServerCall call, ByteBuf data) {
		try {
			call.peer().requireRoom(data);
		}
		catch (RpcException ex) {
			data.release();
			throw ex;
		}
		return call.recordResponse(data);
	}

	@SuppressWarnings("try")
	static ByteBuf encodeValue(ServerCall call, ValueCodec codec, Object value) {
		try (RpcContext.Scope scope = CallScope.enter(call)) {
			try {
				return codec.encode(value);
			}
			catch (RpcException ex) {
				throw ServerFailures.logCodecFailure(call, ex);
			}
		}
	}

}
