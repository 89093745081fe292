package io.rpcnet.internal.http.catalog;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.internal.cluster.AttachedMembers;
import io.rpcnet.internal.export.Catalog;

/**
 * One request for the description of a contract, to a worker or to the other regions.
 * Thread-safe.
 */
final class CatalogSource {

	/** Stands for the other regions, whose workers this director does not see. */
	static final String REGIONS = "";

	/** How soon a failed request is retried, and the other regions are asked again. */
	private static final long RETRY_DELAY = TimeUnit.SECONDS.toNanos(5);

	private final String id;

	private final String label;

	private final boolean retry;

	private final Sinks.Empty<Void> done = Sinks.empty();

	private volatile List<Catalog.ContractEntry> entries;

	private volatile @Nullable String failure;

	private volatile @Nullable Long finishedAt;

	/**
	 * Create a request without sending it.
	 * @param id the id of the worker, or {@link #REGIONS}
	 * @param label names the source in messages
	 * @param earlier the request that this one repeats, or null. Its entries apply until
	 * this one succeeds
	 */
	CatalogSource(String id, String label, @Nullable CatalogSource earlier) {
		this.id = id;
		this.label = label;
		this.retry = earlier != null && earlier.failure != null;
		this.entries = (earlier != null) ? earlier.entries : List.of();
	}

	/**
	 * Send the request.
	 * @param listener gets this source when it has its result, before {@link #whenDone}
	 * completes
	 */
	void read(Mono<List<Catalog.ContractEntry>> request, Consumer<CatalogSource> listener) {
		request.subscribe((read) -> this.entries = read, (ex) -> finish(String.valueOf(ex.getMessage()), listener),
				() -> finish(null, listener));
	}

	private void finish(@Nullable String failure, Consumer<CatalogSource> listener) {
		this.failure = failure;
		this.finishedAt = System.nanoTime();
		try {
			listener.accept(this);
		}
		finally {
			this.done.tryEmitEmpty();
		}
	}

	Mono<CatalogSource> whenDone() {
		return this.done.asMono().thenReturn(this);
	}

	/** Return whether it is time to repeat the request. */
	boolean isDue() {
		Long finished = this.finishedAt;
		return finished != null && (this.failure != null || this.id.equals(REGIONS))
				&& System.nanoTime() - finished > RETRY_DELAY;
	}

	/** Return whether the request before this one has failed. */
	boolean isRetry() {
		return this.retry;
	}

	boolean isAttachedWorker() {
		return AttachedMembers.isAttached(this.id);
	}

	String label() {
		return this.label;
	}

	List<Catalog.ContractEntry> entries() {
		return this.entries;
	}

	/** Return why the request has failed, or null. */
	@Nullable String failure() {
		return this.failure;
	}

}
