package io.rpcnet.internal.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.internal.gossip.GossipNetwork;
import io.rpcnet.internal.gossip.GossipTransport;
import io.rpcnet.internal.gossip.MemberQueries;
import io.rpcnet.internal.net.AdvertisedAddress;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Finds the members for a node that has left their cluster, but still makes calls. Runs
 * one {@link MemberLookup} at a time, on demand. Thread-safe.
 * <p>
 * Members respond over a connection that they open, so a lookup needs a listener. It uses
 * the former gossip port, which firewalls allow, but only while it runs: the successor of
 * this process may need that port.
 */
final class FormerMembership {

	private final MembershipSettings settings;

	private final InetSocketAddress address;

	private final ClusterView view;

	private final CompletableFuture<Void> left;

	private final Sinks.Empty<Void> closing = Sinks.empty();

	/** The current lookup, which concurrent callers share, or null. */
	private final AtomicReference<@Nullable Flux<ClusterEvent>> current = new AtomicReference<>();

	private @Nullable GossipNetwork transport;

	private boolean closed;

	/**
	 * Create an instance, which opens nothing yet.
	 * @param address the address to which the gossip listener was bound
	 * @param left completes when that listener is closed
	 */
	FormerMembership(MembershipSettings settings, InetSocketAddress address, ClusterView view,
			CompletableFuture<Void> left) {
		this.settings = settings;
		this.address = address;
		this.view = view;
		this.left = left;
	}

	/** Start a lookup, or follow the current one. */
	Flux<ClusterEvent> lookUp() {
		if (this.view.isAlone() && this.settings.seeds().isEmpty()) {
			return Flux.empty();
		}
		return Objects.requireNonNull(this.current.updateAndGet((lookup) -> (lookup != null) ? lookup : newLookup()));
	}

	// Binding and closing block
	private Flux<ClusterEvent> newLookup() {
		return Mono.fromFuture(this.left, true)
			.then(Mono.fromCallable(this::bind).subscribeOn(RpcScheduler.BACKGROUND.get()))
			.flatMapMany((queries) -> new MemberLookup(queries, this.settings.seeds(), this.view).run()
				.takeUntilOther(this.closing.asMono()))
			.publishOn(RpcScheduler.BACKGROUND.get())
			.doOnTerminate(() -> {
				unbind();
				this.current.set(null);
			})
			.cache();
	}

	private synchronized MemberQueries bind() throws IOException {
		if (this.closed) {
			throw new IOException("This node has closed or restarted its membership.");
		}
		GossipNetwork opened = new GossipTransport(this.settings.tls(), null);
		this.transport = opened;
		InetSocketAddress bound = GossipListener.bindWantedOrAny(opened, this.address,
				this.settings.advertisedPort() == null);
		opened
			.advertise(AdvertisedAddress.of(bound, this.settings.advertisedAddress(), this.settings.advertisedPort()));
		return new MemberQueries(opened, this.settings.namespace());
	}

	private synchronized void unbind() {
		if (this.transport != null) {
			this.transport.close();
			this.transport = null;
		}
	}

	/**
	 * End the current lookup, and start no further one. Blocks until the port is free.
	 */
	synchronized void close() {
		this.closed = true;
		this.closing.tryEmitEmpty();
		unbind();
	}

}
