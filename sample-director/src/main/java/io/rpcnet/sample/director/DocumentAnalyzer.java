package io.rpcnet.sample.director;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;

import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Profile;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.WorkerRegistry;
import io.rpcnet.sample.director.text.Analysis;
import io.rpcnet.sample.director.text.Progress;

/**
 * Exports {@code text.Analyzer}: a service that streams in both directions and calls
 * another service, {@link WordCount}, for each chunk of a document.
 * <p>
 * With the {@code outside} profile, it runs in the client, and directors only forward its
 * calls to workers.
 */
@RpcService
@RequiresPermission("text:analyze")
@Profile("!client | outside")
class DocumentAnalyzer implements Analyzer {

	// Not "${rpcnet.node.label}", which evaluates an expression that the label contains
	private static final String LABEL = "#{environment['rpcnet.node.label']}";

	private static final int MAX_DOCUMENTS = 4;

	private static final long MEMORY_PER_DOCUMENT = Runtime.getRuntime().maxMemory() / (2 * MAX_DOCUMENTS);

	private final Semaphore documents = new Semaphore(MAX_DOCUMENTS);

	private final String label;

	private final WordCount wordCount;

	/** Null outside the cluster. */
	private final @Nullable WorkerRegistry workers;

	private final MeterRegistry meters;

	DocumentAnalyzer(@Value(LABEL) String label, WordCount wordCount, @Nullable WorkerRegistry workers,
			MeterRegistry meters) {
		this.label = label;
		this.wordCount = wordCount;
		this.workers = workers;
		this.meters = meters;
	}

	@Override
	public Mono<Team> workers(@Nullable RpcContext context) {
		return Mono.fromSupplier(() -> new Team(this.label, workerLabels()));
	}

	@Override
	public Flux<Progress> analyze(Flux<byte[]> document) {
		return Flux.usingWhen(Mono.fromSupplier(this::open), (analysis) -> analysis.run(document),
				(analysis) -> Mono.fromRunnable(() -> close(analysis)).subscribeOn(Schedulers.boundedElastic()));
	}

	private Analysis open() {
		if (!this.documents.tryAcquire()) {
			throw new RpcException(RpcStatus.RESOURCE_EXHAUSTED, "Director '" + this.label + "' is already analysing "
					+ MAX_DOCUMENTS + " documents. Try again later, or with another director.");
		}
		return new Analysis(new RemoteWorkers(this.wordCount, this::workerLabels, this.meters), MEMORY_PER_DOCUMENT);
	}

	private void close(Analysis analysis) {
		this.documents.release();
		analysis.close();
	}

	private List<String> workerLabels() {
		return (this.workers != null)
				? this.workers.select(WordCount.CONTRACT, Map.of()).stream().map(Node::label).sorted().toList()
				: List.of();
	}

}
