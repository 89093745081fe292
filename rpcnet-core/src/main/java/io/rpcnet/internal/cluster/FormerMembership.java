package io.rpcnet.internal.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.internal.gossip.GossipNetwork;
import io.rpcnet.internal.gossip.GossipTransport;
import io.rpcnet.internal.gossip.MemberQueries;
import io.rpcnet.internal.net.HostAndPort;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Finds the members for a node that has left their cluster, but still makes calls. Runs a
 * {@link MemberLookup} on demand. Thread-safe.
 * <p>
 * Members respond over a connection that they open, so a lookup needs a listener. It uses
 * the former gossip port, which firewalls allow, but only while lookups run: the
 * successor of this process may need that port.
 */
final class FormerMembership {

	/** Lets late responses arrive, and successive lookups use the same connections. */
	private static final Duration LINGER = Duration.ofSeconds(1);

	private final MembershipSettings settings;

	private final ContactPoints contacts;

	private final InetSocketAddress address;

	private final ClusterView view;

	private final CompletableFuture<Void> left;

	private final @Nullable String seedProblems;

	private final Sinks.Empty<Void> closing = Sinks.empty();

	private @Nullable GossipNetwork transport;

	/** The lookups that use the transport. */
	private int users;

	private boolean closed;

	/**
	 * Create an instance, which opens nothing yet.
	 * @param address the address to which the gossip listener was bound
	 * @param left completes when that listener is closed
	 * @param seedProblems the problem of each seed when membership stopped, or null if
	 * there are no seeds
	 */
	FormerMembership(ContactPoints contacts, InetSocketAddress address, ClusterView view, CompletableFuture<Void> left,
			@Nullable String seedProblems) {
		this.settings = contacts.settings();
		this.contacts = contacts;
		this.address = address;
		this.view = view;
		this.left = left;
		this.seedProblems = seedProblems;
	}

	/** Return why this node is alone, as {@link Joining#obstacle()} does. */
	@Nullable String obstacle() {
		return this.view.isAlone() ? this.seedProblems : null;
	}

	/** Return a lookup, which runs to its end even if its subscriber cancels. */
	Flux<ClusterEvent> lookUp() {
		// Finding neighbours, binding and closing block
		return Mono.fromFuture(this.left, true)
			.then(Mono.fromCallable(this::start).subscribeOn(RpcScheduler.BACKGROUND.get()))
			.flatMapMany(Function.identity())
			.cache();
	}

	private Flux<ClusterEvent> start() throws IOException {
		List<HostAndPort> seeds = this.contacts.seeds();
		List<HostAndPort> earlier = this.contacts.someEarlier();
		if (this.view.isAlone() && seeds.isEmpty() && earlier.isEmpty()) {
			return Flux.empty();
		}
		return new MemberLookup(acquire(), seeds, earlier, this.view).run()
			.takeUntilOther(this.closing.asMono())
			.doFinally((signal) -> releaseLater());
	}

	private synchronized MemberQueries acquire() throws IOException {
		if (this.closed) {
			throw new IOException("This node has closed or restarted its membership.");
		}
		if (this.transport == null) {
			GossipNetwork opened = new GossipTransport(this.settings.tls(), null);
			GossipListener.listen(opened, this.settings, this.address, this.settings.advertisedPort() == null);
			this.transport = opened;
		}
		this.users++;
		return new MemberQueries(this.transport, this.settings.namespace());
	}

	// A delayed background task would occupy a thread
	private void releaseLater() {
		Mono.delay(LINGER, RpcScheduler.TIMERS.get())
			.publishOn(RpcScheduler.BACKGROUND.get())
			.subscribe((due) -> release());
	}

	private synchronized void release() {
		if (--this.users == 0) {
			unbind();
		}
	}

	private synchronized void unbind() {
		if (this.transport != null) {
			this.transport.close();
			this.transport = null;
		}
	}

	/**
	 * End all lookups, and start no further one. Blocks until the port is free.
	 */
	synchronized void close() {
		this.closed = true;
		this.closing.tryEmitEmpty();
		unbind();
	}

}
