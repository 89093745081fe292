package io.rpcnet.internal.operations;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.cluster.Node;
import io.rpcnet.internal.cluster.AttachedMembers;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.connection.ClientConnection;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.operations.view.Member;
import io.rpcnet.internal.security.Caller;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.InternalRequest;
import io.rpcnet.internal.wire.NotExecutedException;
import io.rpcnet.internal.wire.RemoteFailure;
import io.rpcnet.internal.wire.RouteMetadata;
import io.rpcnet.internal.wire.Voucher;
import io.rpcnet.internal.wire.WireErrors;

/**
 * Queries other nodes of the cluster on behalf of a caller. Like a director, it forwards
 * the caller's identity, so that the nodes check the permissions of the caller and never
 * those of this node.
 * <p>
 * It uses separate connections, and closes them soon after the last request. Inspecting a
 * cluster therefore does not change the connections that calls use.
 */
public final class RemoteNodeClient {

	static final Duration MAX_WAIT = Duration.ofSeconds(1);

	private static final Duration CALL = Duration.ofSeconds(10);

	/** More handshakes at a time would only wait for a processor. */
	private static final int AT_ONCE = 32;

	private final ConnectionCache connections;

	private final Function<String, Mono<ClientConnection>> attached;

	/**
	 * Create the client. It opens connections on demand.
	 * @param connections connects to a member
	 * @param attached leases the connection of an attached worker, by its id
	 */
	public RemoteNodeClient(Function<Target, Mono<ClientConnection>> connections,
			Function<String, Mono<ClientConnection>> attached) {
		this.connections = new ConnectionCache(connections);
		this.attached = attached;
	}

	/**
	 * Query several nodes: all connected ones at once, and the others a few at a time.
	 * @param query queries one node
	 * @return the results in the order of their arrival
	 */
	<T> Flux<T> queryAll(List<Node> nodes, Function<Node, Mono<T>> query) {
		return Flux.fromIterable(nodes.stream().collect(Collectors.partitioningBy(this::isConnected)).entrySet())
			.flatMap((group) -> Flux.fromIterable(group.getValue())
				.flatMap(query, group.getKey() ? Integer.MAX_VALUE : AT_ONCE));
	}

	private boolean isConnected(Node node) {
		String address = node.rpcAddress();
		return address == null || AttachedMembers.isAttached(node)
				|| this.connections.isOpen(new Target(node.id(), address));
	}

	/**
	 * Ask a node, twice if the connection is lost: all that nodes are asked to do here
	 * may be done twice.
	 * @param route the route to call
	 * @param argument the payload, as JSON
	 * @param caller on whose behalf to ask, or null for this node itself
	 * @return the response as JSON, or an {@link RpcException}
	 */
	public Mono<byte[]> ask(Node node, String route, byte[] argument, @Nullable Caller caller) {
		return ask(node, route, argument, caller, MAX_WAIT);
	}

	Mono<byte[]> ask(Node node, String route, byte[] argument, @Nullable Caller caller, Duration maxWait) {
		return ask(node, request(node, route, argument, caller, maxWait), maxWait, (connection) -> {
		});
	}

	/**
	 * Ask a node if its connection passes a check.
	 * @param check receives the connection, and throws to prevent the request
	 */
	Mono<byte[]> ask(Node node, String route, byte[] argument, Caller caller, Consumer<ClientConnection> check) {
		return ask(node, request(node, route, argument, caller, MAX_WAIT), MAX_WAIT, check);
	}

	private Mono<byte[]> ask(Node node, InternalRequest request, Duration maxWait, Consumer<ClientConnection> check) {
		String address = node.rpcAddress();
		if (address == null) {
			return Mono.error(
					new RpcException(RpcStatus.UNAVAILABLE, "Node '%s' has no RPC listener.".formatted(node.label())));
		}
		Mono<byte[]> response = send(node.id(), node.label(), address, checked(check, request::send)).singleOrEmpty();
		// The connection may be one that the node has just closed
		return response.onErrorResume((failure) -> RemoteFailure.of(failure).isInterrupted(), (lost) -> response)
			.timeout(maxWait, RpcScheduler.TIMERS.get())
			.onErrorMap(TimeoutException.class,
					(ex) -> new RpcException(RpcStatus.DEADLINE_EXCEEDED,
							"Node '%s' did not respond within one second.".formatted(node.label())))
			.onErrorMap((ex) -> !(ex instanceof RpcException),
					(ex) -> WireErrors.decode(ex, request.requestId(), true));
	}

	/**
	 * Call a method of the application with the certificate of this node.
	 * @param node the node to call, which has an address
	 * @param route the route, with the version of the contract
	 * @param arguments the payload, as JSON
	 * @param stream whether the method returns a stream
	 * @param check receives the connection, and throws to prevent the call
	 * @return the responses as JSON, or an {@link RpcException}
	 */
	public Flux<byte[]> call(Member node, RouteMetadata route, byte[] arguments, boolean stream,
			Consumer<ClientConnection> check) {
		InternalRequest request = new InternalRequest(route, arguments, CallMetadata.newRequestId(), CALL, Map.of(),
				null);
		String address = Objects.requireNonNull(node.rpcAddress());
		return send(node.id(), node.label(), address, checked(check, stream ? request::stream : request::send))
			.onErrorMap((ex) -> !(ex instanceof RpcException),
					(ex) -> WireErrors.decode(ex, request.requestId(), true));
	}

	private static Function<ClientConnection, Publisher<byte[]>> checked(Consumer<ClientConnection> check,
			Function<ClientConnection, Publisher<byte[]>> request) {
		return (connection) -> Flux.defer(() -> {
			check.accept(connection);
			return request.apply(connection);
		});
	}

	// A request that a closing connection did not send is retried on a new one
	private Flux<byte[]> send(@Nullable String id, String label, String address,
			Function<ClientConnection, Publisher<byte[]>> request) {
		if (id != null && AttachedMembers.isAttached(id)) {
			return this.attached.apply(id)
				.onErrorMap((ex) -> unreachable(label, address, ex))
				.flatMapMany((lease) -> Flux.from(request.apply(lease)).doFinally((signal) -> lease.dispose()));
		}
		Target target = new Target(id, address);
		Flux<byte[]> attempt = this.connections.to(target)
			.onErrorMap((ex) -> unreachable(label, address, ex))
			.flatMapMany((connection) -> Flux.from(request.apply(connection))
				.doOnError(NotExecutedException.class, (unsent) -> this.connections.discard(target, connection)));
		return attempt.onErrorResume(NotExecutedException.class, (unsent) -> attempt);
	}

	private static RpcException unreachable(String label, String address, Throwable cause) {
		return new RpcException(RpcStatus.UNAVAILABLE, "Node '%s' cannot be reached at %s: %s".formatted(label,
				Printable.text(address), Printable.text(cause.getMessage())), cause);
	}

	private static InternalRequest request(Node node, String route, byte[] argument, @Nullable Caller caller,
			Duration maxWait) {
		String names = (caller != null) ? caller.certificateNames() : null;
		// Without a token, the identity of the connection would apply
		BearerToken token = (caller != null) ? Objects.requireNonNullElse(caller.token(), BearerToken.NOBODY) : null;
		Map<String, String> entries = (names != null) ? Map.of(CallMetadata.CALLER_MIME_TYPE, names) : Map.of();
		// An attached worker could use the token to call any node
		if (caller != null && caller.token() != null && AttachedMembers.isAttached(node)) {
			String voucher = caller.voucher();
			token = BearerToken.NOBODY;
			entries = (voucher != null) ? Map.of(Voucher.MIME_TYPE, voucher) : Map.of();
		}
		return new InternalRequest(new RouteMetadata(route, 0, PayloadCodecs.JSON), argument,
				CallMetadata.newRequestId(), maxWait, entries, token);
	}

	/**
	 * A node to connect to.
	 *
	 * @param id its id, or null outside of a cluster
	 * @param address its RPC address
	 */
	public record Target(@Nullable String id, String address) {
	}

}
