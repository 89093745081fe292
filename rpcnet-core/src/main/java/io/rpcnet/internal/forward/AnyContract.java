package io.rpcnet.internal.forward;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;

import io.netty.buffer.ByteBuf;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcMethod;
import io.rpcnet.internal.codec.MethodCodec;
import io.rpcnet.internal.codec.MethodCodecs;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.Interaction;

/**
 * The methods of any contract, as seen by a node that passes payloads on unread: one for
 * each interaction.
 */
interface AnyContract {

	@RpcMethod(oneway = true)
	Mono<Void> fireAndForget(ByteBuf data);

	Mono<ByteBuf> requestResponse(ByteBuf data);

	Flux<ByteBuf> requestStream(ByteBuf data);

	Flux<ByteBuf> requestChannel(Flux<ByteBuf> data);

	/** Return the codec for each interaction, which leaves payloads as they are. */
	static Map<Interaction, MethodCodec> codecs() {
		Map<Interaction, MethodCodec> codecs = new EnumMap<>(Interaction.class);
		Contract.of(AnyContract.class)
			.methods()
			.forEach((method) -> codecs.put(method.interaction(),
					new MethodCodecs(method, PayloadCodecs.with(List.of())).preferred("")));
		return codecs;
	}

	/**
	 * Return the methods of a contract. Their name is {@code *}, because real names come
	 * from the network, and metrics must not have a tag for each of them.
	 */
	static Map<Interaction, ContractMethod> methods(String contract) {
		Map<Interaction, ContractMethod> methods = new EnumMap<>(Interaction.class);
		Contract.of(AnyContract.class)
			.methods()
			.forEach((method) -> methods.put(method.interaction(),
					new ContractMethod(contract + ".*", method.javaMethod(), method.interaction(), method.result(),
							method.values(), method.stream(), -1, -1, false, null, List.of())));
		return methods;
	}

}
