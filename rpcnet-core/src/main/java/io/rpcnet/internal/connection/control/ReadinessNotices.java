package io.rpcnet.internal.connection.control;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.rpcnet.internal.frame.FrameConnection;
import io.rpcnet.internal.wire.NodeReadiness;

/**
 * Tells connected clients how ready this node is. A new client gets the state before its
 * connection is confirmed, so even its first call respects it. Thread-safe.
 *
 * @see NodeReadiness
 */
public final class ReadinessNotices {

	private final Set<Client> clients = ConcurrentHashMap.newKeySet();

	private volatile NodeReadiness application = NodeReadiness.READY;

	/** On a director, the state of the best connected worker. */
	private volatile NodeReadiness workers = NodeReadiness.READY;

	/** Set the state of the application, which is ready by default. */
	public void setApplication(NodeReadiness state) {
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
			if (state != this.sent) {
				this.sent = state;
				ControlFrames.push(this.connection, state.encode());
			}
		}

	}

}
