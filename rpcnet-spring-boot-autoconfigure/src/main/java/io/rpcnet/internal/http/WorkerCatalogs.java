package io.rpcnet.internal.http;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.RpcException;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.internal.balancer.LoadBalancingSelector;
import io.rpcnet.internal.balancer.NodeConnection;
import io.rpcnet.internal.cluster.AttachedMembers;
import io.rpcnet.internal.export.Catalog;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.wire.NotExecutedException;

/**
 * The description of one forwarded contract, merged from the catalogs of its workers.
 * <p>
 * Each worker is asked once. During a rolling update, the methods of old and new workers
 * are offered together. The last description stays while there is no worker, so that
 * calls wait for a worker and fail over as they do over RSocket. Thread-safe.
 */
final class WorkerCatalogs {

	private static final Logger logger = LoggerFactory.getLogger(HttpGateway.class);

	/** Stands for the other regions, whose workers this director does not see. */
	private static final String REGIONS = "";

	/** Attached workers are not trusted, and there may be thousands. */
	private static final int MAX_ATTACHED = 4;

	/** Opening a connection does not count as a change of the workers. */
	private static final long CHECK_INTERVAL = TimeUnit.SECONDS.toNanos(1);

	/** How soon a failed request is retried, and the other regions are asked again. */
	private static final long RETRY_DELAY = TimeUnit.SECONDS.toNanos(5);

	private final String name;

	private final Supplier<@Nullable LoadBalancingSelector> workers;

	private final CatalogReader reader;

	private final WarningThrottle warnings = new WarningThrottle(logger);

	/** The sources by node id, the newest last. */
	private final Map<String, Source> sources = new LinkedHashMap<>();

	private List<Catalog.ContractEntry> merged = List.of();

	private volatile List<OfferedContract> versions = List.of();

	/** Whether the versions come from a source that is still in use. */
	private volatile boolean fresh;

	private volatile int checkedChanges;

	private volatile long checkedAt;

	WorkerCatalogs(String name, Supplier<@Nullable LoadBalancingSelector> workers, CatalogReader reader) {
		this.name = name;
		this.workers = workers;
		this.reader = reader;
	}

	boolean isEmpty() {
		return this.versions.isEmpty();
	}

	/**
	 * Return a method without waiting. Starts to read the catalogs of new workers.
	 * @return the method, or null if only {@link #describe} can tell
	 */
	@Nullable OfferedMethod current(CallPath path) {
		LoadBalancingSelector selector = this.workers.get();
		if ((selector != null && selector.changes() != this.checkedChanges)
				|| System.nanoTime() - this.checkedAt > CHECK_INTERVAL) {
			update();
		}
		if (this.fresh) {
			for (OfferedContract contract : this.versions) {
				if (contract.version() == path.version()) {
					return contract.methods().get(path.method());
				}
			}
		}
		return null;
	}

	/**
	 * Return the versions of the contract once the pending catalogs are read. Waits for a
	 * first worker as a call does.
	 * @return the versions, none if no node has the contract; an {@link RpcException} if
	 * no worker describes it
	 */
	Mono<List<OfferedContract>> describe() {
		return Mono.defer(this::awaitSources)
			.then(Mono.defer(() -> isEmpty() ? awaitWorker().then(Mono.defer(this::awaitSources)) : Mono.empty()))
			.then(Mono.fromSupplier(this::described));
	}

	// Without a description, the first is enough: one slow worker must not delay calls
	private Mono<Void> awaitSources() {
		boolean described = this.fresh;
		return Flux.fromIterable(update())
			.flatMap((source) -> source.done.asMono().thenReturn(source), Integer.MAX_VALUE)
			.takeUntil((source) -> !described && this.fresh)
			.then();
	}

	private Mono<Void> awaitWorker() {
		LoadBalancingSelector selector = this.workers.get();
		return (selector != null) ? selector.pickOrWait(Map.of(), Set.of()).onErrorComplete().then() : Mono.empty();
	}

	private synchronized List<OfferedContract> described() {
		for (Source source : this.sources.values()) {
			if (isEmpty() && source.failure != null) {
				throw new NotExecutedException("Cannot read the description of '%s' from %s: %s".formatted(this.name,
						source.label, source.failure), null);
			}
		}
		return this.versions;
	}

	/** Start to read from new sources, and return all that are in use. */
	private List<Source> update() {
		List<Runnable> requests = new ArrayList<>();
		List<Source> used;
		synchronized (this) {
			LoadBalancingSelector selector = this.workers.get();
			this.checkedChanges = (selector != null) ? selector.changes() : 0;
			this.checkedAt = System.nanoTime();
			Map<String, NodeConnection> chosen = choose((selector != null) ? selector.connected() : List.of());
			boolean removed = this.sources.keySet().retainAll(chosen.isEmpty() ? Set.of(REGIONS) : chosen.keySet());
			chosen.forEach((id, worker) -> use(id, "node '" + worker.node().label() + "'",
					() -> this.reader.read(worker, this.name), requests));
			if (chosen.isEmpty()) {
				use(REGIONS, "the other regions", () -> this.reader.readFromRegions(this.name), requests);
			}
			if (removed) {
				merge();
			}
			used = List.copyOf(this.sources.values());
		}
		requests.forEach(Runnable::run);
		return used;
	}

	// An attached worker must not rename the parameters of a version that members serve
	private Map<String, NodeConnection> choose(List<NodeConnection> connected) {
		Map<String, NodeConnection> chosen = new LinkedHashMap<>();
		Set<NodeContract> ofMembers = new HashSet<>();
		List<NodeConnection> attached = new ArrayList<>();
		for (NodeConnection worker : connected) {
			if (AttachedMembers.isAttached(worker.node())) {
				attached.add(worker);
			}
			else {
				chosen.put(worker.node().id(), worker);
				ofMembers.addAll(worker.node().contracts());
			}
		}
		attached.sort(Comparator.comparing((worker) -> !this.sources.containsKey(worker.node().id())));
		Map<NodeContract, Integer> asked = new HashMap<>();
		for (NodeConnection worker : attached) {
			for (NodeContract exported : worker.node().contracts()) {
				if (exported.name().equals(this.name) && !ofMembers.contains(exported)
						&& asked.merge(exported, 1, Integer::sum) <= MAX_ATTACHED) {
					chosen.put(worker.node().id(), worker);
				}
			}
		}
		return chosen;
	}

	private void use(String id, String label, Supplier<Mono<List<Catalog.ContractEntry>>> request,
			List<Runnable> requests) {
		Source known = this.sources.get(id);
		if (known == null || known.isDue()) {
			Source source = new Source(id, label, (known != null) ? known.entries : List.of());
			this.sources.put(id, source);
			requests.add(() -> Mono.defer(request)
				.subscribe((entries) -> finish(source, entries, null),
						(failure) -> finish(source, source.entries, String.valueOf(failure.getMessage()))));
		}
	}

	private void finish(Source source, List<Catalog.ContractEntry> entries, @Nullable String failure) {
		if (failure != null) {
			this.warnings.warn("Cannot read the description of {}: {}",
					"'%s' from %s, which HTTP calls need".formatted(this.name, source.label), failure);
		}
		synchronized (this) {
			source.entries = entries;
			source.failure = failure;
			source.finishedAt = System.nanoTime();
			merge();
		}
		source.done.tryEmitEmpty();
	}

	private void merge() {
		List<Catalog.ContractEntry> now = MergedCatalog.of(entries(false), entries(true));
		if (!now.isEmpty() && !now.equals(this.merged)) {
			now.stream().filter((entry) -> !this.merged.contains(entry)).forEach(OfferedContract::logOmitted);
			this.merged = now;
			this.versions = now.stream()
				.map((entry) -> OfferedContract.of(entry.name(), entry.version(), entry.methods(), this.reader.json()))
				.toList();
		}
		this.fresh = !now.isEmpty();
	}

	private List<Catalog.ContractEntry> entries(boolean attached) {
		return this.sources.values()
			.stream()
			.filter((source) -> source.id.startsWith(AttachedMembers.ID_PREFIX) == attached)
			.flatMap((source) -> source.entries.stream())
			.toList();
	}

	/** One request for the description. Guarded by its {@link WorkerCatalogs}. */
	private static final class Source {

		private final String id;

		private final String label;

		private final Sinks.Empty<Void> done = Sinks.empty();

		private volatile List<Catalog.ContractEntry> entries;

		private @Nullable String failure;

		private @Nullable Long finishedAt;

		private Source(String id, String label, List<Catalog.ContractEntry> entries) {
			this.id = id;
			this.label = label;
			this.entries = entries;
		}

		private boolean isDue() {
			return this.finishedAt != null && (this.failure != null || this.id.equals(REGIONS))
					&& System.nanoTime() - this.finishedAt > RETRY_DELAY;
		}

	}

}
