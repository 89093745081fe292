package io.rpcnet.internal.forward;

import java.net.ConnectException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.rsocket.RSocket;
import io.rsocket.exceptions.RejectedSetupException;
import io.rsocket.util.RSocketProxy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.PatternMatchUtils;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.cluster.AttachedMembers;
import io.rpcnet.internal.cluster.NodeDescriber;
import io.rpcnet.internal.cluster.NodePropertiesReader;
import io.rpcnet.internal.connection.Attachment;
import io.rpcnet.internal.connection.Attachments;
import io.rpcnet.internal.connection.RpcConnectionFactory;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.frame.FrameConnection;
import io.rpcnet.internal.frame.FrameLimits;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.tls.CertificateNames;
import io.rpcnet.internal.wire.WireErrors;

/**
 * The workers that are called over connections which they have opened. They join what
 * this node sees of the cluster, so that calls choose them beside its members.
 */
public final class AttachedWorkers implements Attachments {

	private static final Logger logger = LoggerFactory.getLogger(AttachedWorkers.class);

	private static final String KEY = "rpcnet.director.attach";

	private static final String ANYBODY = "*";

	/** The tag with the name in the certificate, which no worker can choose itself. */
	private static final String IDENTITY = "identity";

	/** Begins their addresses, so that nobody tries to connect to one. */
	private static final String ADDRESS_PREFIX = "attached/";

	/** How many contracts a message names. */
	private static final int MOST_NAMED = 10;

	private final Map<String, Grant> grants = new HashMap<>();

	private final Supplier<@Nullable AttachedMembers> members;

	private final Supplier<ClusterMembership> membership;

	private final Supplier<RpcConnectionFactory> connections;

	private final AtomicLong numbers = new AtomicLong();

	/** By the id of the worker. */
	private final Map<String, Attached> workers = new ConcurrentHashMap<>();

	/** By the address that they have here. */
	private final Map<String, Attached> addresses = new ConcurrentHashMap<>();

	private final WarningThrottle warnings = new WarningThrottle(logger);

	/**
	 * Create the registry.
	 * @param granted the contracts that the owner of each certificate may serve, in which
	 * {@code *} stands for any characters
	 * @param members receives the workers, or null if this node cannot add any
	 */
	public AttachedWorkers(Map<String, List<String>> granted, Supplier<@Nullable AttachedMembers> members,
			Supplier<ClusterMembership> membership, Supplier<RpcConnectionFactory> connections) {
		granted.forEach((name, contracts) -> this.grants.put(name, new Grant(
				name.equals(ANYBODY) ? null : new CertificateNames(KEY, name), contracts.toArray(String[]::new))));
		this.members = members;
		this.membership = membership;
		this.connections = connections;
	}

	/**
	 * Return the connection of an attached worker, for new calls.
	 * @param address the address of a node, as this one sees it
	 * @return the connection, an error if the worker drains or is gone, or null if this
	 * is the address of a member
	 */
	public @Nullable Mono<RSocket> connect(String address) {
		return find(address, false);
	}

	/**
	 * Return the connection of an attached worker, for somebody who closes it after use.
	 * @param address the address of a node, as this one sees it
	 * @return as {@link #connect}, but also of a worker that drains
	 */
	public @Nullable Mono<RSocket> borrow(String address) {
		Mono<RSocket> connected = find(address, true);
		return (connected != null) ? connected.map(Borrowed::new) : null;
	}

	private @Nullable Mono<RSocket> find(String address, boolean draining) {
		if (!address.startsWith(ADDRESS_PREFIX)) {
			return null;
		}
		Attached known = this.addresses.get(address);
		return (known != null && (draining || !known.drains().get())) ? Mono.just(known.socket())
				: Mono.error(() -> new ConnectException("The worker is not attached any more"));
	}

	@Override
	public FrameLimits limits() {
		return this.connections.get().limits();
	}

	@Override
	public void attach(FrameConnection connection, RpcPeer worker, Attachment request) {
		try {
			AttachedMembers others = this.members.get();
			if (others == null) {
				throw new RpcException(RpcStatus.UNIMPLEMENTED, "This node is not a member of a cluster.");
			}
			Node node = admit(worker, request);
			String self = this.membership.get().self().id();
			if (request.directors().contains(self)) {
				connection.sendErrorAndClose(new RejectedSetupException(Attachment.KNOWN));
				return;
			}
			int directors = (int) this.membership.get()
				.nodes()
				.all()
				.stream()
				.filter((other) -> other.role() == NodeRole.DIRECTOR && other.state() == NodeState.UP)
				.count();
			this.connections.get()
				.turn(connection, new Attachment.Confirmation(self, Math.max(1, directors)))
				.subscribe((socket) -> add(others, node, socket),
						(failure) -> logger.debug("A worker could not be attached: {}", Printable.text(failure)));
		}
		catch (RpcException ex) {
			this.warnings.warn("Not attaching the worker at {}: {}", worker.address(), String.valueOf(ex.getMessage()));
			connection.sendErrorAndClose(new RejectedSetupException(WireErrors.data(ex, null)));
		}
	}

	private Node admit(RpcPeer worker, Attachment request) {
		X509Certificate certificate = worker.certificate();
		if (certificate == null) {
			throw new RpcException(RpcStatus.UNAUTHENTICATED,
					"Workers need a certificate to attach, because '%s' goes by its names.".formatted(KEY));
		}
		String identity = CertificateNames.nameOf(certificate);
		List<String[]> granted = this.grants.values()
			.stream()
			.filter((grant) -> grant.names() == null || grant.names().isOneOf(certificate))
			.map(Grant::contracts)
			.toList();
		Node described = NodeDescriber.read(request.node());
		if (described == null) {
			throw new RpcException(RpcStatus.INVALID_ARGUMENT, "The description of the worker cannot be read.");
		}
		List<NodeContract> offered = described.contracts()
			.stream()
			.filter((contract) -> !Contract.isBuiltIn(contract.name()))
			.toList();
		List<NodeContract> allowed = offered.stream()
			.filter((contract) -> granted.stream()
				.anyMatch((patterns) -> PatternMatchUtils.simpleMatch(patterns, contract.name())))
			.toList();
		String refused = Printable.text(offered.stream()
			.filter((contract) -> !allowed.contains(contract))
			.map(NodeContract::name)
			.distinct()
			.limit(MOST_NAMED)
			.collect(Collectors.joining(", ")));
		if (allowed.isEmpty()) {
			throw new RpcException(RpcStatus.PERMISSION_DENIED,
					"'%s' of the director must grant one of the worker's contracts (%s) to '%s'.".formatted(KEY,
							refused, Printable.text(identity)));
		}
		if (!refused.isEmpty()) {
			this.warnings.warn("The worker {} is attached without some of its contracts: {}", Printable.text(identity),
					"'%s' does not grant %s".formatted(KEY, refused));
		}
		return attached(described, allowed, identity, worker);
	}

	private static Node attached(Node described, List<NodeContract> contracts, String identity, RpcPeer worker) {
		Map<String, String> tags = new HashMap<>(described.tags());
		tags.remove(IDENTITY);
		if (NodePropertiesReader.isTag(IDENTITY, identity)) {
			tags.put(IDENTITY, identity);
		}
		return Node.builder(AttachedMembers.ID_PREFIX + identity + "/" + described.id(), described.label())
			.role(NodeRole.WORKER)
			.zone(described.zone())
			.region(described.region())
			.rpcAddress(addressOf(worker))
			.contracts(contracts)
			.weight(described.weight())
			.applicationVersion(described.applicationVersion())
			.tags(tags)
			.application(described.application())
			.build();
	}

	private static String addressOf(RpcPeer worker) {
		String text = worker.address().toString();
		return ADDRESS_PREFIX + text.substring(text.lastIndexOf('/') + 1);
	}

	private void add(AttachedMembers members, Node node, RSocket socket) {
		String address = String.valueOf(node.rpcAddress());
		Attached added = new Attached("attached-" + this.numbers.incrementAndGet(), socket, address,
				new AtomicBoolean());
		this.addresses.put(address, added);
		Attached earlier = this.workers.put(node.id(), added);
		members.attached(added.connection(), node);
		logger.info("Worker {} is attached from {} and serves {}", Printable.text(node.label()),
				address.substring(ADDRESS_PREFIX.length()),
				node.contracts().stream().map(NodeContract::name).distinct().toList());
		if (earlier != null) {
			// The worker knows that this one is broken
			earlier.socket().dispose();
		}
		RpcConnectionFactory.draining(socket).subscribe(null, null, () -> {
			added.drains().set(true);
			members.attached(added.connection(), node.toBuilder().state(NodeState.DRAINING).build());
		});
		socket.onClose().onErrorComplete().doFinally((signal) -> remove(members, node, added)).subscribe();
	}

	private void remove(AttachedMembers members, Node node, Attached ended) {
		this.addresses.remove(ended.address(), ended);
		this.workers.remove(node.id(), ended);
		members.detached(ended.connection(), ended.drains().get());
	}

	/**
	 * What the owner of a certificate may serve.
	 *
	 * @param names the names of the certificate, or null for any
	 * @param contracts patterns for names of contracts
	 */
	private record Grant(@Nullable CertificateNames names, String[] contracts) {

	}

	private record Attached(String connection, RSocket socket, String address, AtomicBoolean drains) {

	}

	private static final class Borrowed extends RSocketProxy {

		private Borrowed(RSocket source) {
			super(source);
		}

		@Override
		public void dispose() {
			// It belongs to all callers of the worker
		}

	}

}
