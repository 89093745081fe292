package io.rpcnet.internal.forward;

import java.net.ConnectException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.rsocket.exceptions.RejectedSetupException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.cluster.AttachedMembers;
import io.rpcnet.internal.connection.Attachments;
import io.rpcnet.internal.connection.ClientConnection;
import io.rpcnet.internal.connection.RpcConnectionFactory;
import io.rpcnet.internal.connection.WorkerLink;
import io.rpcnet.internal.connection.control.Attachment;
import io.rpcnet.internal.connection.control.DirectorNotices;
import io.rpcnet.internal.credentials.TokenWithholding;
import io.rpcnet.internal.frame.FrameConnection;
import io.rpcnet.internal.frame.FrameLimits;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.wire.WireErrors;

/**
 * The workers that are called over connections which they have opened. They join what
 * this node sees of the cluster, so that calls choose them beside its members. The newest
 * link of a worker is its address. Thread-safe.
 */
public final class AttachedWorkers implements Attachments {

	private static final Logger logger = LoggerFactory.getLogger(AttachedWorkers.class);

	/** The changes of a worker within this time become one event. */
	private static final Duration COALESCING = Duration.ofMillis(20);

	private final WarningThrottle warnings = new WarningThrottle(logger);

	private final WorkerAdmission admission;

	private final @Nullable AttachedMembers members;

	private final DirectorList directors;

	private final DirectorNotices notices;

	private final Supplier<RpcConnectionFactory> connections;

	private final TokenWithholding tokens;

	/** The newest link of each worker, by its id. Changed under this object's lock. */
	private final Map<String, Attached> workers = new ConcurrentHashMap<>();

	/** All open links, by the address that they have here. */
	private final Map<String, Attached> addresses = new ConcurrentHashMap<>();

	/**
	 * Create the registry.
	 * @param grants the contracts that workers may serve
	 * @param membership the membership of this node
	 */
	public AttachedWorkers(AttachGrants grants, ClusterMembership membership,
			Supplier<RpcConnectionFactory> connections, TokenWithholding tokens) {
		this.admission = new WorkerAdmission(grants, this.warnings);
		this.members = (membership instanceof AttachedMembers known) ? known : null;
		this.directors = new DirectorList(membership);
		this.notices = new DirectorNotices(() -> grants.isEmpty() ? this.directors.confirmation()
				: this.directors.confirmation().withWorkers(this.workers.size()));
		this.connections = connections;
		this.tokens = tokens;
		this.directors.onChange(this::announce);
	}

	/**
	 * Return the notices that inform clients of the directors and the attached workers.
	 */
	public DirectorNotices notices() {
		return this.notices;
	}

	/**
	 * Return the contracts that workers may serve.
	 * @return the grants
	 */
	public AttachGrants grants() {
		return this.admission.grants();
	}

	/**
	 * Lease the connection of an attached worker for calls. Closing the lease leaves the
	 * worker attached.
	 * @param address the address of a node, as this one sees it
	 * @return the lease, an error if the worker drains or is gone, or null if this is the
	 * address of a member
	 */
	public @Nullable Mono<ClientConnection> connect(String address) {
		return AttachedMembers.isAttached(address) ? lease(this.addresses, address, false) : null;
	}

	/**
	 * Lease the newest connection of an attached worker, even if the worker drains.
	 * @param id the id of the worker
	 * @return the lease, or an error if the worker is gone
	 */
	public Mono<ClientConnection> borrow(String id) {
		return lease(this.workers, id, true);
	}

	private static Mono<ClientConnection> lease(Map<String, Attached> links, String key, boolean whileDraining) {
		return Mono.fromCallable(() -> {
			Attached known = links.get(key);
			ClientConnection lease = (known != null) ? known.link.lease(whileDraining) : null;
			if (lease == null) {
				throw new ConnectException("The worker is no longer attached");
			}
			return lease;
		});
	}

	@Override
	public FrameLimits limits() {
		return this.connections.get().limits();
	}

	@Override
	public void attach(FrameConnection connection, RpcPeer worker, Attachment request) {
		try {
			if (this.members == null) {
				throw new RpcException(RpcStatus.UNIMPLEMENTED, "This node is not a member of a cluster.");
			}
			Node node = this.admission.admit(worker, request.node());
			Attachment.Confirmation confirmation = this.directors.confirmation();
			if (request.directors().contains(confirmation.director())) {
				connection.sendErrorAndClose(new RejectedSetupException(Attachment.KNOWN));
				return;
			}
			boolean planned = request.replacing().contains(confirmation.director());
			new Attached(this.members, new WorkerLink(connection), node).open(this.directors, planned);
		}
		catch (RpcException ex) {
			this.warnings.warn("Not attaching the worker at {}: {}", worker.address(), String.valueOf(ex.getMessage()));
			connection.sendErrorAndClose(new RejectedSetupException(WireErrors.data(ex, null)));
		}
	}

	private void announce(Attachment.Confirmation directors) {
		this.workers.values().forEach((worker) -> worker.link.announce(forWorkers(directors)));
		this.notices.changed();
	}

	private Attachment.Confirmation forWorkers(Attachment.Confirmation directors) {
		return directors.withIssuer(this.tokens.vouchesForUsers());
	}

	/** One link of a worker. Runs on the event loop of the link. */
	private final class Attached implements WorkerLink.Listener {

		private final AttachedMembers members;

		private final WorkerLink link;

		private final String address;

		private Node node;

		private boolean unpublished;

		private Attached(AttachedMembers members, WorkerLink link, Node node) {
			this.members = members;
			this.link = link;
			this.address = String.valueOf(node.rpcAddress());
			this.node = node;
		}

		private void open(DirectorList directors, boolean planned) {
			this.link.setDraining(this.node.state() == NodeState.DRAINING);
			this.link.open(AttachedWorkers.this.connections.get(), forWorkers(directors.confirmation()), this)
				.subscribe(null, (ex) -> logger.debug("A worker could not be attached: {}", Printable.text(ex)), () -> {
					add(planned);
					this.link.announce(forWorkers(directors.confirmation()));
					this.link.connection().onClose().subscribe(null, null, this::remove);
				});
		}

		private void add(boolean planned) {
			Attached earlier;
			synchronized (AttachedWorkers.this) {
				AttachedWorkers.this.addresses.put(this.address, this);
				earlier = AttachedWorkers.this.workers.put(this.node.id(), this);
				publish();
			}
			logger.atLevel((earlier != null && planned) ? Level.DEBUG : Level.INFO)
				.log("Worker {} is attached from {} and serves {}", Printable.text(this.node.label()),
						this.address.substring(AttachedMembers.ID_PREFIX.length()),
						Printable.text(this.node.contracts().stream().map(NodeContract::name).distinct().toList()));
			if (earlier != null && planned) {
				earlier.link.retire();
			}
			else if (earlier != null) {
				// The worker has lost that connection, and this node has not noticed. Its
				// calls must fail at once
				earlier.link.connection().abort();
			}
		}

		@Override
		public void described(byte[] description) {
			Node changed = WorkerAdmission.change(this.node, description);
			if (changed != null) {
				this.node = changed;
				this.link.setDraining(changed.state() == NodeState.DRAINING);
				publishSoon();
			}
		}

		@Override
		public void leaves() {
			publishSoon();
		}

		private void publishSoon() {
			if (!this.unpublished) {
				this.unpublished = true;
				this.link.connection().timer().schedule(this::publish, COALESCING.toNanos());
			}
		}

		private void publish() {
			this.unpublished = false;
			synchronized (AttachedWorkers.this) {
				if (AttachedWorkers.this.workers.get(this.node.id()) == this) {
					this.members.attached(this.node.toBuilder()
						.state(this.link.isDraining() ? NodeState.DRAINING : NodeState.UP)
						.build());
				}
			}
		}

		private void remove() {
			synchronized (AttachedWorkers.this) {
				AttachedWorkers.this.addresses.remove(this.address, this);
				if (AttachedWorkers.this.workers.remove(this.node.id(), this)) {
					this.members.detached(this.node.id(), this.link.isDraining());
				}
			}
		}

	}

}
