package io.rpcnet.internal.http.catalog;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.cluster.NodeRegistry;
import io.rpcnet.internal.balancer.LoadBalancingSelector;
import io.rpcnet.internal.call.RouteForwarder;
import io.rpcnet.internal.cluster.OtherRegions;
import io.rpcnet.internal.forward.ForwardingClient;
import io.rpcnet.internal.operations.RegionCatalogs;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.NotExecutedException;

/**
 * The descriptions of the contracts that a director forwards. Each is read on first use,
 * and kept while the director follows the contract. Thread-safe.
 */
public final class ForwardedContracts {

	private final HttpSettings settings;

	private final RouteForwarder forwarder;

	private final ForwardingClient client;

	private final CatalogReader reader;

	private final OtherRegions regions;

	private final NodeRegistry nodes;

	private final Map<String, WorkerCatalogs> contracts = new ConcurrentHashMap<>();

	public ForwardedContracts(HttpSettings settings, RouteForwarder forwarder, ForwardingClient client,
			RegionCatalogs regions, NodeRegistry nodes) {
		this.settings = settings;
		this.forwarder = forwarder;
		this.client = client;
		this.reader = new CatalogReader(regions);
		this.regions = regions.regions();
		this.nodes = nodes;
	}

	/** Return whether {@code rpcnet.director.forward} matches a contract. */
	boolean covers(String contract) {
		return this.forwarder.isForwarded(contract);
	}

	/** Return whether a responsive worker of this region has a contract. */
	public boolean isServed(String contract) {
		LoadBalancingSelector workers = this.client.workers(contract);
		return workers != null && workers.isServed();
	}

	/**
	 * Find the method that a request calls.
	 * @param timeout how long to wait for a description
	 * @return the method, or an {@link RpcException}
	 */
	Mono<OfferedMethod> find(CallPath path, Duration timeout) {
		String name = path.contract();
		if (!this.forwarder.recall(name) && !this.client.mayLeave(name)) {
			return Mono.error(isExpected(name) ? withoutWorker(name) : path.unknownContract());
		}
		OfferedMethod known = catalogs(name).current(path);
		return (known != null) ? Mono.just(known) : findIn(describe(name, path), path, timeout);
	}

	/** Like {@link #find}, but first wait for the catalogs of new workers. */
	public Mono<OfferedMethod> findLatest(CallPath path, Duration timeout) {
		return findIn(describe(path.contract(), null), path, timeout);
	}

	private Mono<OfferedMethod> findIn(Mono<List<OfferedContract>> description, CallPath path, Duration timeout) {
		String name = path.contract();
		return description
			.timeout(timeout,
					Mono.error(() -> new RpcException(RpcStatus.DEADLINE_EXCEEDED,
							"No worker described '%s' within the timeout of the call.".formatted(name))),
					RpcScheduler.TIMERS.get())
			.map((versions) -> {
				if (versions.isEmpty() && isExpected(name)) {
					throw withoutWorker(name);
				}
				return OfferedContract.find(versions, path);
			});
	}

	/**
	 * Return the contracts that have a worker or have had one recently. One that its
	 * workers fail to describe is logged and omitted, so that it does not hide the
	 * others.
	 */
	Flux<OfferedContract> all(Predicate<String> offered) {
		return Flux
			.defer(() -> Flux.fromStream(Stream
				.concat(this.forwarder.contracts().stream(), this.contracts.keySet().stream().filter(this::isKept))
				.distinct()
				.filter(offered)))
			.flatMap((name) -> describe(name, null).onErrorComplete(RpcException.class))
			.flatMapIterable(Function.identity());
	}

	// Any caller can name contracts that match a wildcard, so these leave no entry
	private Mono<List<OfferedContract>> describe(String name, @Nullable CallPath wanted) {
		WorkerCatalogs catalogs = catalogs(name);
		return catalogs.describe(wanted).doFinally((signal) -> {
			if (catalogs.isEmpty() && !this.client.follows(name)) {
				this.contracts.remove(name, catalogs);
			}
		});
	}

	private WorkerCatalogs catalogs(String name) {
		WorkerCatalogs known = this.contracts.get(name);
		if (known != null) {
			return known;
		}
		this.contracts.keySet().removeIf((other) -> !isKept(other));
		return this.contracts.computeIfAbsent(name,
				(absent) -> new WorkerCatalogs(name, () -> this.client.workers(name), this.reader));
	}

	private boolean isKept(String name) {
		return this.client.follows(name) || this.client.mayLeave(name);
	}

	/** Return whether a contract without workers is unavailable rather than unknown. */
	private boolean isExpected(String name) {
		boolean incompleteView = this.nodes.all().size() < 2
				|| (this.client.mayLeave(name) && !this.regions.areConnected());
		return incompleteView || this.client.follows(name) || this.settings.properties().contracts().contains(name);
	}

	private static RpcException withoutWorker(String name) {
		return new NotExecutedException("No worker of '%s' is connected to this director.".formatted(name), null);
	}

}
