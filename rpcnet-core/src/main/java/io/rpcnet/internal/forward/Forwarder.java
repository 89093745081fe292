package io.rpcnet.internal.forward;

import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.util.PatternMatchUtils;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.internal.call.ForwardedRequest;
import io.rpcnet.internal.call.RouteForwarder;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.tls.CertificateNames;
import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.NotExecutedException;

/**
 * Forwards calls to the contracts that {@code rpcnet.director.forward} names, as soon as
 * a member exports them or they may go to another region.
 */
public final class Forwarder implements RouteForwarder {

	private final String[] patterns;

	private final ForwardingClient client;

	private final ClusterMembership membership;

	private final WarningThrottle warnings = new WarningThrottle(LoggerFactory.getLogger(Forwarder.class));

	/**
	 * Create the forwarder, and connect to the nodes with these contracts.
	 * @param patterns the names of contracts, in which {@code *} stands for any
	 * characters
	 */
	public Forwarder(List<String> patterns, ForwardingClient client, ClusterMembership membership) {
		this.patterns = patterns.toArray(String[]::new);
		this.client = client;
		this.membership = membership;
		patterns.stream().filter((pattern) -> !pattern.contains("*")).forEach(client::follow);
		membership.addListener((event) -> followExported());
		followExported();
	}

	private void followExported() {
		contracts().forEach(this.client::follow);
	}

	@Override
	public List<String> contracts() {
		String self = this.membership.self().id();
		return this.membership.nodes()
			.all()
			.stream()
			.filter((node) -> !node.id().equals(self))
			.map(Node::contracts)
			.flatMap(List::stream)
			.map(NodeContract::name)
			.filter((name) -> !Contract.isBuiltIn(name) && PatternMatchUtils.simpleMatch(this.patterns, name))
			.distinct()
			.sorted()
			.toList();
	}

	@Override
	public Connection open(RpcPeer peer, String dataMimeType, @Nullable BearerToken token, Predicate<String> own,
			BooleanSupplier trusted) {
		BearerToken usual = (token != null) ? token : BearerToken.NOBODY;
		Map<String, String> certified = (token == null && peer.certificate() != null)
				? caller(String.join("\n", CertificateNames.describe(peer.certificate()))) : Map.of();
		return (request) -> {
			Map<String, String> caller = (request.token() == null) ? certified
					: (request.token() == BearerToken.NOBODY && request.caller() != null)
							? namedBy(peer, request.caller(), trusted) : Map.of();
			return receiver(new ForwardedRequest(request,
					(request.dataMimeType() != null) ? request.dataMimeType() : dataMimeType,
					(request.token() != null) ? request.token() : usual, caller, peer.address()), own);
		};
	}

	/** Return the caller that another region's director names, if it may do so. */
	private Map<String, String> namedBy(RpcPeer peer, String names, BooleanSupplier trusted) {
		if (trusted.getAsBoolean()) {
			return caller(names);
		}
		this.warnings.warn("{} forwards calls whose callers count as anonymous: {}",
				(peer.certificate() != null) ? CertificateNames.nameOf(peer.certificate()) : peer.address(),
				"'rpcnet.security.directors' does not name this director");
		return Map.of();
	}

	private static Map<String, String> caller(String names) {
		return Map.of(CallMetadata.CALLER_MIME_TYPE, names);
	}

	private @Nullable RSocket receiver(ForwardedRequest request, Predicate<String> own) {
		// Routes are known only after the other checks, so most calls need none of them
		CallMetadata metadata = request.metadata();
		if (this.client.knows(metadata.route())) {
			return this.client.receiver(request);
		}
		if (own.test(metadata.route())) {
			return null;
		}
		String contract = request.contract();
		if (this.client.follows(contract)) {
			return this.client.receiver(request);
		}
		if (metadata.fromRegion()) {
			throw NotExecutedException.withoutWorker(Printable.text(contract), metadata.requestId());
		}
		if (this.client.mayLeave(contract)) {
			return this.client.receiver(request);
		}
		if (PatternMatchUtils.simpleMatch(this.patterns, contract) && this.membership.nodes().all().size() < 2) {
			throw new NotExecutedException("This director has not found other nodes yet: call another one.",
					metadata.requestId());
		}
		return null;
	}

}
