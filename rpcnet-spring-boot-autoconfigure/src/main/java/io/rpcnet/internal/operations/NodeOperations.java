package io.rpcnet.internal.operations;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.operations.view.Member;

/**
 * Shows a node and its cluster to operators, and runs their actions. Every node with an
 * RPC listener has this service. {@code OperatorRule} authorizes its calls.
 */
@RpcContract(name = "rpcnet.Node")
interface NodeOperations {

	/**
	 * Return a view of this node.
	 * @param view the name of the view, as in {@code NodeReport.view}
	 * @param context the caller
	 * @return the view
	 */
	@RpcMethod(idempotent = true)
	Mono<Object> view(String view, RpcContext context);

	/**
	 * Return a view of each node of the cluster, including this one and those that drain.
	 * @param view the name of the view
	 * @param context the caller, on whose behalf this node asks the others
	 * @return a response for each node, sorted by label
	 */
	@RpcMethod(idempotent = true)
	Mono<List<NodeResponse>> views(String view, RpcContext context);

	/**
	 * Return a view of each worker that is attached to this node.
	 * @param view the name of the view
	 * @param context the caller, on whose behalf this node asks the workers
	 * @return a response for each worker
	 */
	@RpcMethod(idempotent = true)
	Mono<List<NodeResponse>> attached(String view, RpcContext context);

	/**
	 * Run an action, or change what other nodes are told about a node.
	 * @param change the change
	 * @param context the caller
	 * @return what the action returns
	 */
	Mono<Object> change(Change change, RpcContext context);

	/**
	 * The response of a node. A node without a listener gives only
	 * {@code NodeReport.COMPLETE_VIEWS}. A view that came over the gossip port may
	 * accompany the failure of the RPC port.
	 *
	 * @param node the node, as this node sees it
	 * @param view its view
	 * @param status why it shows none
	 * @param failure the message of that failure
	 */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record NodeResponse(Member node, @Nullable Object view, @Nullable RpcStatus status, @Nullable String failure) {

		/** Read a response that another node has created. */
		static NodeResponse read(Member node, JsonNode response) {
			return new NodeResponse(node, response.get("view"),
					response.has("status") ? RpcStatus.valueOf(response.path("status").asString()) : null,
					response.has("failure") ? response.path("failure").asString() : null);
		}

	}

	/**
	 * A change.
	 *
	 * @param action the name of the action or of the changed value, as in
	 * {@link NodeControl#change}
	 * @param node the label or the id of the node, or null for this one
	 * @param weight the new weight, if that is changed
	 * @param tags the changed tags: {@code name=value}, separated by commas
	 */
	record Change(String action, @Nullable String node, @Nullable Integer weight, @Nullable String tags) {

	}

}
