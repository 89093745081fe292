package io.rpcnet.internal.export;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;

/**
 * Describes the contracts of a node. Every node with an RPC listener has this service.
 */
@RpcContract(name = "rpcnet.Catalog")
public interface Catalog {

	/**
	 * Return the contracts of the node, built-in ones included. Runs off the event loop:
	 * the first call creates the schemas, and the response may be long.
	 * @return the contracts
	 */
	@RpcMethod(idempotent = true)
	Services services();

	/**
	 * Return the same contracts without any schema. Nodes ask for them often, so this
	 * must not take long.
	 * @return the contracts, whose methods have a name and an interaction
	 */
	@RpcMethod(idempotent = true)
	Mono<Services> methods();

	/**
	 * Return one contract, in all its versions. A director asks another node about a
	 * contract that it forwards, on behalf of the caller.
	 * @param name the name of the contract
	 * @param context the caller
	 * @return the contract; empty if neither this node nor another one has it
	 */
	@RpcMethod(idempotent = true)
	Services contract(String name, RpcContext context);

	/**
	 * The contracts of a node.
	 *
	 * @param contracts the contracts, sorted by name, then by version
	 * @param forwarded the names of contracts to which the node forwards calls, sorted.
	 * Absent if there are none
	 */
	record Services(List<ContractEntry> contracts, @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> forwarded) {

	}

	/**
	 * A contract.
	 *
	 * @param name the name, as in routes
	 * @param version the version, from 1
	 * @param methods the methods, by name
	 */
	record ContractEntry(String name, int version, List<MethodEntry> methods) {

	}

	/**
	 * A method. Each schema is a JSON Schema of draft 2020-12 and a separate document. It
	 * describes the JSON format. In CBOR, a string with {@code contentEncoding} is a byte
	 * string.
	 *
	 * @param name the name, which follows the contract's in the route
	 * @param interaction {@code fire-and-forget}, {@code request-response},
	 * {@code request-stream} or {@code request-channel}
	 * @param parameters the schema of the first payload of a channel that takes values
	 * before its stream: an array of these values. Absent otherwise
	 * @param request the schema of the request's payload, an array if there are several
	 * values. For a channel, the schema of an item. Absent when nothing is sent
	 * @param response the schema of the response, or of an item if there may be many.
	 * Absent when nothing is returned
	 * @param parameterNames the names of the values that are sent first. Absent if there
	 * are none, or if both the contract and the service were compiled without them
	 * @param idempotent true if a call may be retried. Absent otherwise
	 * @param errors the business errors, sorted by type. Absent if there are none
	 */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record MethodEntry(String name, String interaction, @Nullable JsonNode parameters, @Nullable JsonNode request,
			@Nullable JsonNode response, @Nullable List<String> parameterNames, @Nullable Boolean idempotent,
			@Nullable List<ErrorEntry> errors) {

	}

	/**
	 * A business error.
	 *
	 * @param type the {@code type} of the ERROR frame
	 * @param status the name of its status
	 * @param details the schema of its {@code details}
	 */
	record ErrorEntry(String type, String status, JsonNode details) {

	}

}
