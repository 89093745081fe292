package io.rpcnet.internal.connection.control;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.frame.FrameConnection;
import io.rpcnet.internal.wire.NodeReadiness;
import io.rpcnet.internal.wire.ServerInstance;

/**
 * Tells connected clients how ready this node is. A new client gets the state before its
 * connection is confirmed, so even its first call respects it. Thread-safe.
 *
 * @see NodeReadiness
 */
public final class ReadinessNotices {

	private final Set<Client> clients = ConcurrentHashMap.newKeySet();

	private volatile NodeReadiness application = NodeReadiness.READY;

	private volatile String reason = "";

	private volatile @Nullable ServerInstance instance;

	/** On a director, the state of the best connected worker. */
	private volatile NodeReadiness workers = NodeReadiness.READY;

	/** Set the instance of the listener that sends these notices. */
	public void setInstance(ServerInstance instance) {
		this.instance = instance;
	}

	/** Return whether a server that a client has reached is this node. */
	public boolean isOwn(ServerInstance server) {
		return server.equals(this.instance);
	}

	/**
	 * Set the state of the application, which is ready by default.
	 * @param reason why it is not ready, or null
	 */
	public void setApplication(NodeReadiness state, @Nullable String reason) {
		this.reason = (reason != null) ? reason : "";
		this.application = state;
		this.clients.forEach(Client::updateSoon);
	}

	/**
	 * Set the state of this director's best worker.
	 * @param best finds the state; called under a lock, so that the latest result counts
	 */
	public synchronized void setWorkers(Supplier<NodeReadiness> best) {
		NodeReadiness worker = best.get();
		if (worker != this.workers) {
			this.workers = worker;
			this.clients.forEach(Client::updateSoon);
		}
	}

	/**
	 * Add the connection of a client that asks for notices. Call on its event loop.
	 * @param member whether the client is a member, which calls workers directly
	 */
	public void add(FrameConnection connection, boolean member) {
		Client client = new Client(connection, member);
		this.clients.add(client);
		connection.onClose().subscribe(null, null, () -> this.clients.remove(client));
		client.update();
	}

	private NodeReadiness state(boolean forMember) {
		NodeReadiness own = this.application;
		NodeReadiness forwarding = this.workers;
		return (forMember || forwarding.compareTo(own) < 0) ? own : forwarding;
	}

	private final class Client {

		private final FrameConnection connection;

		private final boolean member;

		private NodeReadiness sent = NodeReadiness.READY;

		private String sentReason = "";

		private Client(FrameConnection connection, boolean member) {
			this.connection = connection;
			this.member = member;
		}

		// The event loop reads the state, so that no older notice follows a newer one
		private void updateSoon() {
			this.connection.execute(this::update);
		}

		private void update() {
			NodeReadiness state = state(this.member);
			String reason = (state == NodeReadiness.REFUSING) ? ReadinessNotices.this.reason : "";
			if (state != this.sent || !reason.equals(this.sentReason)) {
				this.sent = state;
				this.sentReason = reason;
				ControlFrames.push(this.connection, state.encode(reason));
			}
		}

	}

}
