package io.rpcnet.internal.operations;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcStatus;

/**
 * Shows a node and its cluster to operators, and runs their actions. Every node with an
 * RPC listener has this service. {@link OperatorRule} authorizes its calls.
 */
@RpcContract(name = "rpcnet.Node")
interface NodeOperations {

	/**
	 * Return a view of this node.
	 * @param view the name of the view, as in {@link NodeReport#view}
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
	 * Run an action, or change what other nodes are told about a node.
	 * @param change the change
	 * @param context the caller
	 * @return what the action returns
	 */
	Mono<Object> change(Change change, RpcContext context);

	/**
	 * The response of a node. A node without a listener gives none.
	 *
	 * @param node the node, as this node sees it
	 * @param view its view
	 * @param status why it shows none: UNIMPLEMENTED for a node of an earlier version
	 * @param failure the message of that failure
	 */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record NodeResponse(Member node, @Nullable Object view, @Nullable RpcStatus status, @Nullable String failure) {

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
