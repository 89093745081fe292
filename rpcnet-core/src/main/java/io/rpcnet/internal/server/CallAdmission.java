package io.rpcnet.internal.server;

import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.CallIdentity;
import io.rpcnet.CallLabels;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.RouteForwarder;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.codec.MethodCodec;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.contract.RouteParts;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.security.AccessRule;
import io.rpcnet.internal.security.CallGate;
import io.rpcnet.internal.security.Caller;
import io.rpcnet.internal.security.UnverifiedCaller;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.server.route.ServiceMethod;
import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.NotExecutedException;

/**
 * Decides which calls of one connection are handled: the route must exist, the request
 * must fit it, and the caller must have permission. For the connection's event loop only.
 */
final class CallAdmission {

	private final RouteTable routes;

	private final @Nullable RouteForwarder forwarder;

	private final LabelSource label;

	/** The logging labels of the calls, created once per method. */
	private final Map<ServiceMethod, CallLabels> labels = new IdentityHashMap<>();

	private final String peer;

	private final String mimeType;

	private final CallGate.@Nullable Connection gate;

	private final @Nullable CallIdentity connected;

	private final CallOrigin origin;

	/**
	 * Create the admission of a connection's calls.
	 * @param runtime the routes and the gate
	 * @param peer the other side of the connection
	 * @param mimeType the format of payloads whose request names none
	 * @param token the token in SETUP, or null
	 * @param origin how the calls arrive
	 */
	CallAdmission(ServerRuntime runtime, RpcPeer peer, String mimeType, @Nullable BearerToken token,
			CallOrigin origin) {
		CallGate callers = runtime.gate();
		this.routes = runtime.routes();
		this.forwarder = runtime.forwarder();
		this.label = runtime.label();
		this.peer = CallLabels.peer(peer.address());
		this.mimeType = mimeType;
		Caller known = origin.caller();
		this.gate = (callers != null) ? ((known != null) ? callers.openFor(known, peer) : callers.open(peer, token))
				: null;
		this.origin = origin;
		this.connected = (token != null) ? new UnverifiedCaller(token)
				: (peer.certificate() != null) ? new CertifiedPeer(peer.certificate()) : null;
	}

	/**
	 * Return whether the peer is a director that is trusted to report who makes the calls
	 * that it forwards.
	 */
	boolean isOfDirector() {
		return this.gate != null && this.gate.isOfDirector();
	}

	CallOrigin origin() {
		return this.origin;
	}

	/**
	 * Find the method that a request calls.
	 * @throws RpcException if the request names no route, or one that does not exist for
	 * its caller
	 */
	ServiceMethod method(CallMetadata request) {
		String route = request.route();
		if (route.isEmpty()) {
			throw new RpcException(RpcStatus.INVALID_ARGUMENT,
					"The request has no route: send message/x.rsocket.routing.v0 with the tag '<contract>.<method>'.");
		}
		ServiceMethod found = this.routes.find(route, request.version());
		if (found == null) {
			throw NotExecutedException.withoutMethod(missing(route, request.version()));
		}
		if (found.signature().isOtherInterface(request.signature())) {
			throw NotExecutedException.withoutMethod(namesake(found.contractMethod().service()));
		}
		return found;
	}

	private String namesake(String contract) {
		return ("The caller and %1$s have different types with the simple name '%2$s'. "
				+ "If they are different contracts, give each a unique name with @RpcContract(name = …). "
				+ "If one is a copy of the other, or has moved, add @RpcContract(name = \"%2$s\") to it.")
			.formatted(node(), contract);
	}

	/**
	 * Check the positions of the parameters. Call after the admission, because the
	 * failure discloses their names.
	 * @throws RpcException if the caller declares one at another position
	 */
	void checkParameters(ServiceMethod method, CallMetadata request) {
		String moved = method.signature().findMoved(request.parameters());
		if (moved != null) {
			throw new RpcException(RpcStatus.INVALID_ARGUMENT,
					("The caller has other parameters for '%s' than %s, but arguments are passed by position: '%s' has moved. "
							+ "Declare them in the order (%s). To remove or insert a parameter while earlier callers run, add a new method.")
						.formatted(request.route(), node(), moved, String.join(", ", method.signature().names())));
		}
	}

	private String node() {
		String node = this.label.label();
		return (node != null) ? "node '" + node + "'" : "this node";
	}

	private String missing(String route, int version) {
		return "Route '%s' does not exist%s on %s.%s".formatted(Printable.text(route),
				(version == 0) ? "" : " in version " + version, node(), hint(route));
	}

	private String hint(String route) {
		if (this.forwarder != null && !this.routes.hasContractOf(route)) {
			return this.forwarder.isForwarded(RouteParts.contract(route))
					? " This director knows no worker that exports the contract."
					: " The contract is not in this director's 'rpcnet.director.forward'.";
		}
		String similar = this.routes.similar(route);
		return (similar != null) ? " The most similar route is '" + similar + "'." : "";
	}

	/**
	 * Return the logging labels of calls to a method, or to an unknown route for null.
	 */
	CallLabels labels(@Nullable ServiceMethod method) {
		if (method == null) {
			return new CallLabels(CallMonitor.UNKNOWN, CallMonitor.UNKNOWN, this.peer, this.label.label());
		}
		CallLabels known = this.labels.get(method);
		if (known == null) {
			known = method.labels(this.peer, this.label.label());
			this.labels.put(method, known);
		}
		return known;
	}

	/**
	 * Find the codec for the payloads of a call.
	 * @throws RpcException if the method has another interaction, or does not support the
	 * format
	 */
	MethodCodec codec(ServiceMethod method, CallMetadata request, Interaction interaction) {
		if (!fits(interaction, method.contractMethod().interaction())) {
			throw new RpcException(RpcStatus.INVALID_ARGUMENT, "Route '%s' must be called with %s, not with %s."
				.formatted(request.route(), method.contractMethod().interaction(), interaction));
		}
		String format = (request.dataMimeType() != null) ? request.dataMimeType() : this.mimeType;
		MethodCodec codec = method.codec(format);
		if (codec == null) {
			throw new RpcException(RpcStatus.INVALID_ARGUMENT,
					"The data MIME type '%s' is not supported: send one of %s.".formatted(Printable.text(format),
							method.mimeTypes()));
		}
		return codec;
	}

	private static boolean fits(Interaction used, Interaction declared) {
		// Some clients cannot choose between the two interactions with a single request
		return used == declared || (isSingle(used) && isSingle(declared));
	}

	private static boolean isSingle(Interaction interaction) {
		return interaction == Interaction.REQUEST_RESPONSE || interaction == Interaction.FIRE_AND_FORGET;
	}

	/**
	 * Check that the caller may call a method.
	 * @return the caller, or null when its token has to be verified first: see
	 * {@link #verify}
	 * @throws RpcException if the caller has no permission
	 */
	@Nullable Caller admit(ServiceMethod method, CallMetadata request) {
		AccessRule rule = rule(method);
		return (this.gate != null && rule != null) ? this.gate.admit(request, rule)
				: Objects.requireNonNullElse(this.origin.caller(), Caller.NOBODY);
	}

	/**
	 * Verify the caller's token, then check that it may call a method.
	 * @return the caller, on the event loop, or an {@link RpcException}
	 */
	Mono<Caller> verify(ServiceMethod method, CallMetadata request) {
		AccessRule rule = rule(method);
		if (this.gate == null || rule == null) {
			throw new IllegalStateException("The call needs no verification");
		}
		return this.gate.verify(request, rule);
	}

	private @Nullable AccessRule rule(ServiceMethod method) {
		AccessRule rule = method.rule();
		return (rule != null && this.origin != CallOrigin.RSOCKET) ? rule.overHttp() : rule;
	}

	/**
	 * Return the identity that a handler sees. Without a gate nothing is verified but the
	 * certificate of the connection.
	 * @param caller the caller that was admitted
	 * @param token the token of the request, or null
	 * @return the identity, or null when the peer has sent neither token nor certificate
	 */
	@Nullable CallIdentity identity(Caller caller, @Nullable BearerToken token) {
		return (this.gate != null || caller != Caller.NOBODY) ? caller
				: (token != null) ? new UnverifiedCaller(token) : this.connected;
	}

}
