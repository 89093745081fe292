package io.rpcnet.internal.http.catalog;

import java.util.ArrayList;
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

import io.rpcnet.RpcException;
import io.rpcnet.internal.balancer.LoadBalancingSelector;
import io.rpcnet.internal.balancer.node.NodeConnection;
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

	private static final Logger logger = LoggerFactory.getLogger(HttpSettings.LOGGER);

	/** Opening a connection does not count as a change of the workers. */
	private static final long CHECK_INTERVAL = TimeUnit.SECONDS.toNanos(1);

	private final String name;

	private final Supplier<@Nullable LoadBalancingSelector> workers;

	private final CatalogReader reader;

	private final WarningThrottle warnings = new WarningThrottle(logger);

	private final WarningThrottle conflicts = new WarningThrottle(logger);

	/** The sources by node id, the newest last. */
	private final Map<String, CatalogSource> sources = new LinkedHashMap<>();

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
		return known(path);
	}

	private @Nullable OfferedMethod known(CallPath path) {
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
	 * @param wanted a method whose first description ends the wait, so that one slow
	 * worker does not delay its calls. Null to wait for all catalogs
	 * @return the versions, none if no node has the contract; an {@link RpcException} if
	 * no worker describes it
	 */
	Mono<List<OfferedContract>> describe(@Nullable CallPath wanted) {
		Mono<Void> read = Mono.defer(() -> awaitSources(wanted));
		return read.then(Mono.defer(() -> isEmpty() ? awaitWorker().then(read) : Mono.empty()))
			.then(Mono.fromSupplier(this::described));
	}

	private Mono<Void> awaitSources(@Nullable CallPath wanted) {
		return Flux.fromIterable(update())
			// A source that has failed before is waited for only if
			// no other has responded
			.filter((source) -> !(source.isRetry() && this.fresh))
			.flatMap(CatalogSource::whenDone, Integer.MAX_VALUE)
			.takeUntil((source) -> wanted != null && known(wanted) != null)
			.then();
	}

	private Mono<Void> awaitWorker() {
		LoadBalancingSelector selector = this.workers.get();
		return (selector != null) ? selector.awaitConnection().onErrorComplete().then() : Mono.empty();
	}

	private synchronized List<OfferedContract> described() {
		for (CatalogSource source : this.sources.values()) {
			if (isEmpty() && source.failure() != null) {
				throw new NotExecutedException("Cannot read the description of '%s' from %s: %s".formatted(this.name,
						source.label(), source.failure()), null);
			}
		}
		return this.versions;
	}

	/** Start to read from new sources, and return all that are in use. */
	private List<CatalogSource> update() {
		List<Runnable> reads = new ArrayList<>();
		List<CatalogSource> used = chooseSources(reads);
		reads.forEach(Runnable::run);
		return used;
	}

	private synchronized List<CatalogSource> chooseSources(List<Runnable> reads) {
		LoadBalancingSelector selector = this.workers.get();
		this.checkedChanges = (selector != null) ? selector.changes() : 0;
		this.checkedAt = System.nanoTime();
		Map<String, NodeConnection> chosen = DescribingWorkers.choose(this.name,
				(selector != null) ? selector.connected() : List.of(), this.sources.keySet());
		boolean removed = this.sources.keySet()
			.retainAll(chosen.isEmpty() ? Set.of(CatalogSource.REGIONS) : chosen.keySet());
		chosen.forEach((id, worker) -> use(id, "node '" + worker.node().label() + "'",
				() -> this.reader.read(worker, this.name), reads));
		if (chosen.isEmpty()) {
			use(CatalogSource.REGIONS, "the other regions", () -> this.reader.readFromRegions(this.name), reads);
		}
		if (removed) {
			merge();
		}
		return List.copyOf(this.sources.values());
	}

	private void use(String id, String label, Supplier<Mono<List<Catalog.ContractEntry>>> request,
			List<Runnable> reads) {
		CatalogSource known = this.sources.get(id);
		if (known == null || known.isDue()) {
			CatalogSource source = new CatalogSource(id, label, known);
			this.sources.put(id, source);
			reads.add(() -> source.read(Mono.defer(request), this::onRead));
		}
	}

	private void onRead(CatalogSource source) {
		String failure = source.failure();
		if (failure != null) {
			this.warnings.warn("Cannot read the description of {}: {}",
					"'%s' from %s, which HTTP calls need".formatted(this.name, source.label()), failure);
		}
		merge();
		warnAboutConflict();
	}

	private synchronized void warnAboutConflict() {
		String conflict = MergedCatalog
			.conflict(this.sources.values().stream().flatMap((source) -> source.entries().stream()).toList());
		if (conflict != null) {
			this.conflicts.warn("HTTP calls to {} may fail or get the wrong arguments: {}", "'" + this.name + "'",
					conflict + ". Give an incompatible contract a new version");
		}
	}

	private synchronized void merge() {
		List<Catalog.ContractEntry> now = MergedCatalog.of(entries(false), entries(true));
		if (!now.isEmpty() && !now.equals(this.merged)) {
			now.stream()
				.filter((entry) -> !this.merged.contains(entry))
				.flatMap((entry) -> OfferedContract.reportOmitted(entry).stream())
				.forEach((message) -> logger.warn("{}", message));
			this.merged = now;
			this.versions = now.stream().map((entry) -> OfferedContract.of(entry, this.reader.json())).toList();
		}
		this.fresh = !now.isEmpty();
	}

	private List<Catalog.ContractEntry> entries(boolean attached) {
		return this.sources.values()
			.stream()
			.filter((source) -> source.isAttachedWorker() == attached)
			.flatMap((source) -> source.entries().stream())
			.toList();
	}

}
