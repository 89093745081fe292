package io.rpcnet.internal.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeJoined;
import io.rpcnet.cluster.NodeLeft;
import io.rpcnet.cluster.NodeUpdated;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.thread.RpcThreads;

/**
 * Delivers events to listeners on its own thread. On the thread of the engine, a slow
 * listener would block the engine, and an exception would end its events for good.
 */
final class ClusterEvents {

	private static final Logger logger = LoggerFactory.getLogger(ClusterMembership.class);

	private final EventDelivery delivery = new EventDelivery();

	private final List<Consumer<ClusterEvent>> listeners = new CopyOnWriteArrayList<>();

	private final Consumer<ClusterEvent> publisher;

	// Events before the start of the application has ended, null afterwards
	private @Nullable List<ClusterEvent> held = new ArrayList<>();

	private final ExecutorService executor = Executors
		.newSingleThreadExecutor(RpcThreads.ofStartingApplication().named("rpcnet-cluster"));

	private volatile @Nullable Thread thread;

	/**
	 * Create the queue. Its thread starts with the first event.
	 * @param publisher receives each event after all listeners, but only after
	 * {@link #startPublishing()}
	 */
	ClusterEvents(Consumer<ClusterEvent> publisher) {
		this.publisher = publisher;
	}

	void addListener(Consumer<ClusterEvent> listener) {
		this.listeners.add(listener);
	}

	void removeListener(Consumer<ClusterEvent> listener) {
		this.listeners.remove(listener);
	}

	/**
	 * Apply a change on the thread of this queue, then deliver its events. Returns at
	 * once.
	 * @param change applies the change and returns the events that it causes
	 */
	void publish(Supplier<List<ClusterEvent>> change) {
		try {
			this.executor.execute(() -> {
				this.thread = Thread.currentThread();
				try {
					change.get().forEach(this::deliver);
				}
				catch (RuntimeException ex) {
					logger.warn("Could not process a change in the cluster", ex);
				}
			});
		}
		catch (RejectedExecutionException ex) {
			// Membership has ended, so no listener needs the event
		}
	}

	/** Run a task after the events of all earlier changes were delivered. */
	void afterDelivery(Runnable task) {
		publish(() -> {
			task.run();
			return List.of();
		});
	}

	/** Return whether the current thread is the one that applies changes. */
	boolean isDelivering() {
		return Thread.currentThread() == this.thread;
	}

	private void deliver(ClusterEvent event) {
		log(event);
		List<Consumer<ClusterEvent>> all = new ArrayList<>(this.listeners);
		all.add((this.held != null) ? this.held::add : this.publisher);
		this.delivery.deliver(event, all);
	}

	/**
	 * Deliver the events held so far, and all later ones, to the publisher as well.
	 */
	void startPublishing() {
		publish(() -> {
			List<ClusterEvent> before = this.held;
			this.held = null;
			if (before != null) {
				before.forEach((event) -> this.delivery.deliver(event, List.of(this.publisher)));
			}
			return List.of();
		});
	}

	private static void log(ClusterEvent event) {
		Node node = event.node();
		String label = Printable.text(node.label());
		if (event instanceof NodeJoined) {
			// An attached worker does not gossip
			String from = node.gossipAddress().isEmpty() ? "" : " from " + node.gossipAddress();
			logger.info("Node {} ({}, {}) joined{}", label, node.role(), node.state(), from);
		}
		else if (event instanceof NodeUpdated) {
			logger.debug("Node {} changed to {}", label, Printable.text(node));
		}
		else {
			logger.info("Node {} {}", label, (event instanceof NodeLeft) ? "left" : "failed");
		}
	}

	void close() {
		this.executor.shutdown();
	}

}
