package io.rpcnet.internal.cluster;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.rpcnet.cluster.Node;

/**
 * Tracks which members this node cannot connect to for calls. A member can be visible by
 * gossip and still be unreachable, because gossip has its own port.
 * <p>
 * A member that no client needs counts as reachable, because connections are opened for
 * the first client that needs them. Thread-safe; no method blocks.
 */
public final class Reachability {

	private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

	private volatile Function<Node, @Nullable String> obstacles = (member) -> null;

	private volatile OtherRegions regions = OtherRegions.NONE;

	/**
	 * Set the source of what is known about connections.
	 * @param obstacles returns why a member that a client needs has no open connection,
	 * otherwise null
	 */
	public void decideBy(Function<Node, @Nullable String> obstacles) {
		this.obstacles = obstacles;
	}

	/**
	 * Set the regions that take calls while this one has no worker for them.
	 * @param regions the other regions
	 */
	public void overflowTo(OtherRegions regions) {
		this.regions = regions;
	}

	/**
	 * Return the regions that take calls while this one has no worker for them.
	 * @return the other regions
	 */
	public OtherRegions regions() {
		return this.regions;
	}

	/**
	 * Return why a member cannot be called.
	 * @param member the member
	 * @return its RPC address and the reason, printable; null if it can be called or no
	 * client needs it
	 */
	public @Nullable String obstacle(Node member) {
		return this.obstacles.apply(member);
	}

	/**
	 * Return the members that can be called, as far as is known.
	 * @param members the members to filter
	 * @return an immutable list in the same order
	 */
	public List<Node> among(List<Node> members) {
		return members.stream().filter((member) -> obstacle(member) == null).toList();
	}

	/**
	 * Notify the listeners that a connection was opened or lost.
	 */
	public void changed() {
		this.listeners.forEach(Runnable::run);
	}

	/**
	 * Add a listener that learns of each change.
	 */
	public void addListener(Runnable listener) {
		this.listeners.add(listener);
	}

}
