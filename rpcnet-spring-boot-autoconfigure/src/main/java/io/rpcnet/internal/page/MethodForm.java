package io.rpcnet.internal.page;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Signal;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.internal.balancer.ExcludedNodeException;
import io.rpcnet.internal.balancer.PeerIdentityPolicy;
import io.rpcnet.internal.cli.call.Payload;
import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.page.CallResult;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.connection.ClientConnection;
import io.rpcnet.internal.contract.CallerSignature;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.operations.NodeManagement;
import io.rpcnet.internal.operations.view.Member;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.ArgumentForm;
import io.rpcnet.internal.wire.NodeReadiness;
import io.rpcnet.internal.wire.RouteMetadata;

/**
 * Makes the calls of the web UI's form, with the certificate of this node. Blocks.
 *
 * @param nodes finds and calls the nodes
 * @param catalog describes their methods
 * @param servers decides which nodes may serve a contract
 */
record MethodForm(NodeManagement nodes, PageCatalog catalog, Supplier<PeerIdentityPolicy> servers) {

	private static final Duration TIME_LIMIT = Duration.ofSeconds(10);

	Json call(MethodCall call) {
		Json method = this.catalog.method(call);
		boolean bytes = method.at("response").at("contentEncoding").text().equals("binary");
		RouteMetadata route = new RouteMetadata(call.route(), call.version(), PayloadCodecs.JSON, false,
				ArgumentForm.DESCRIBED, 0,
				CallerSignature.ofParameters(method.items("parameterNames").stream().map(Json::text).toList()));
		CallResult result = new CallResult();
		try {
			collect(sendToAllowedNode(call, route, result), bytes, result);
		}
		catch (RpcException ex) {
			result.fail(ErrorFields.of(ex));
		}
		return result.json();
	}

	private List<Signal<byte[]>> sendToAllowedNode(MethodCall call, RouteMetadata route, CallResult result) {
		RpcException failure = new RpcException(RpcStatus.UNAVAILABLE,
				"No node serves '%s' in version %d.".formatted(Printable.text(call.contract()), call.version()));
		for (NodeReadiness required : List.of(NodeReadiness.READY, NodeReadiness.NO_WORKER)) {
			for (Member node : find(call)) {
				List<Signal<byte[]>> signals = send(node, call, route, required);
				if (signals.isEmpty() || !(signals.get(0).getThrowable() instanceof ExcludedNodeException excluded)) {
					result.calledNode(node.label());
					return signals;
				}
				failure = excluded;
			}
		}
		throw failure;
	}

	private void requireAllowed(Member node, String contract, ClientConnection connection, NodeReadiness required) {
		if (required.isBetterThan(connection.notices().readiness())) {
			throw new ExcludedNodeException("Node '%s' is not ready.".formatted(node.label()));
		}
		this.servers.get().check(contract, node.label(), connection);
	}

	private List<Member> find(MethodCall call) {
		NodeContract contract = new NodeContract(call.contract(), call.version());
		return this.nodes.report()
			.members()
			.stream()
			.filter((node) -> node.state() == NodeState.UP && node.rpcAddress() != null && !"client".equals(node.role())
					&& node.contracts() != null && node.contracts().contains(contract))
			.toList();
	}

	/** Return the signals until the call ends or reaches a limit. */
	private List<Signal<byte[]>> send(Member node, MethodCall call, RouteMetadata route, NodeReadiness required) {
		byte[] payload = (call.arguments() != null) ? call.arguments().getBytes(StandardCharsets.UTF_8) : new byte[0];
		Flux<byte[]> items = this.nodes.others()
			.call(node, route, payload, call.stream(),
					(connection) -> requireAllowed(node, call.contract(), connection, required));
		return items.materialize()
			.take(CallResult.MAX_ITEMS + 1)
			.takeUntilOther(Mono.delay(TIME_LIMIT, RpcScheduler.TIMERS.get()))
			.collectList()
			.blockOptional()
			.orElse(List.of());
	}

	private static void collect(List<Signal<byte[]>> signals, boolean bytes, CallResult result) {
		if (signals.isEmpty()) {
			throw new RpcException(RpcStatus.DEADLINE_EXCEEDED,
					"No response within %d s.".formatted(TIME_LIMIT.toSeconds()));
		}
		for (Signal<byte[]> signal : signals.subList(0, Math.min(signals.size(), CallResult.MAX_ITEMS))) {
			byte[] item = signal.get();
			if (item != null) {
				result.add(Payload.decode(item, bytes));
			}
		}
		Signal<byte[]> last = signals.get(signals.size() - 1);
		Throwable failure = last.getThrowable();
		if (failure != null) {
			result.fail(ErrorFields.of(failure));
		}
		else if (last.isOnNext()) {
			result.truncate();
		}
	}

}
