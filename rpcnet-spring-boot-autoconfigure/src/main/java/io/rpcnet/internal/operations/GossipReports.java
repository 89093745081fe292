package io.rpcnet.internal.operations;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import reactor.core.publisher.Mono;
import tools.jackson.databind.ObjectMapper;

import io.rpcnet.RpcStatus;
import io.rpcnet.cluster.Node;
import io.rpcnet.internal.cluster.ScaleCubeMembership;
import io.rpcnet.internal.gossip.ReportExchange;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.observability.AuditTrail;
import io.rpcnet.internal.operations.NodeOperations.NodeResponse;
import io.rpcnet.internal.operations.view.Member;
import io.rpcnet.internal.operations.view.NodeReport;
import io.rpcnet.internal.operations.view.OperatorRule;
import io.rpcnet.internal.security.Caller;
import io.rpcnet.internal.security.CertificateCallers;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Requests and serves views over the gossip port, with the permissions of an operator.
 * Tokens are never sent, because a node without an RPC listener cannot verify them.
 * <p>
 * A query begins with the name of the view and a colon. The rest is empty if a node asks
 * for itself. Otherwise, its first line is {@code certificate}, or {@code token} with the
 * token's permissions. The operator's names follow.
 *
 * @param report returns the views of this node
 * @param json reads and writes JSON
 * @param certificates returns the current permissions of certificates, or null without
 * Spring Security
 * @param audit records rejected queries
 */
public record GossipReports(Supplier<NodeReport> report, Supplier<ObjectMapper> json,
		Supplier<@Nullable CertificateCallers> certificates,
		ObjectProvider<AuditTrail> audit) implements ReportExchange.Responder {

	/** Return the response of a member, or nothing if it cannot report over gossip. */
	Mono<NodeResponse> request(Node node, String view, @Nullable Caller caller) {
		if (!(this.report.get().cluster().membership() instanceof ScaleCubeMembership gossip)) {
			return Mono.empty();
		}
		Member member = Member.of(node);
		return gossip.requestReport(node, view + ":" + query(caller))
			.publishOn(RpcScheduler.REQUESTS.get())
			.flatMap((content) -> Mono.fromCallable(
					() -> NodeResponse.read(member, this.json.get().readTree(ReportExchange.inflate(content)))))
			.onErrorResume((ex) -> Mono
				.just(new NodeResponse(member, null, RpcStatus.UNAVAILABLE, "Node '%s' cannot be queried at %s: %s"
					.formatted(node.label(), node.gossipAddress(), Printable.text(ex.getMessage())))));
	}

	private static String query(@Nullable Caller caller) {
		if (caller == null) {
			return "";
		}
		if (caller.certificateNames() != null) {
			return "certificate\n" + caller.certificateNames();
		}
		return Stream.of(OperatorRule.values())
			.filter((rule) -> rule.allows(caller))
			.map(OperatorRule::permission)
			.collect(Collectors.joining(" ", "token ", "\n" + caller.name()));
	}

	@Override
	public Mono<byte[]> respond(String peer, String query) {
		String[] parts = query.split(":", 2);
		return Mono.fromCallable(() -> response(peer, parts[0], parts[1]))
			.onErrorReturn(Map.of("status", RpcStatus.INTERNAL, "failure",
					"It cannot create the view. Check its properties under 'rpcnet.security'."))
			.map((response) -> this.json.get().writeValueAsBytes(response))
			.subscribeOn(RpcScheduler.REQUESTS.get());
	}

	private Map<String, Object> response(String peer, String view, String query) {
		Caller caller = caller(peer, query);
		if (OperatorRule.READ.allows(caller)) {
			return NodeReport.COMPLETE_VIEWS.contains(view) ? Map.of("view", this.report.get().find(view, caller))
					: Map.of("status", RpcStatus.NOT_FOUND);
		}
		String reason = peer.isEmpty() ? "Without TLS, the gossip port cannot identify callers."
				: "The permission 'rpcnet:read' is required of '%s' and of the forwarder '%s'.".formatted(caller.name(),
						peer.split("\n")[0]);
		this.audit.ifAvailable((audit) -> audit.rejected(caller.principal(), null, "read", reason));
		return Map.of("status", RpcStatus.PERMISSION_DENIED, "failure", reason);
	}

	private Caller caller(String peer, String query) {
		CertificateCallers certificates = this.certificates.get();
		if (certificates == null) {
			return Caller.NOBODY;
		}
		String[] parts = query.split("\n", 2);
		if (parts.length < 2) {
			return query.isEmpty() ? certificates.of(peer) : Caller.NOBODY;
		}
		return certificates.forwardedBy(peer, parts[0].equals("certificate") ? certificates.of(parts[1])
				: CertificateCallers.claimed(parts[1], List.of(parts[0].split(" "))));
	}

}
