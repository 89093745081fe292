package io.rpcnet.sample.director.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

/**
 * The analysis of one document: splits the document into chunks, passes a few at a time
 * to the {@link Workers}, and merges their counts.
 */
public final class Analysis implements AutoCloseable {

	private static final int TOP = 20;

	// With a prefetch of one, the sender would wait for a round trip after each piece
	private static final int PREFETCH = 4;

	private static final Duration PROGRESS_PERIOD = Duration.ofMillis(200);

	private final Map<String, Share> shares = new ConcurrentHashMap<>();

	private final AtomicInteger inFlight = new AtomicInteger();

	private final Workers workers;

	private final WordTable words;

	/**
	 * Create an analysis.
	 * @param workers the workers that count the chunks
	 * @param maxMemory the approximate number of bytes above which counts spill to disk
	 */
	public Analysis(Workers workers, long maxMemory) {
		this.workers = workers;
		this.words = new WordTable(maxMemory);
	}

	/**
	 * Count the words of a document.
	 * @param document the text in UTF-8, in pieces of any size
	 * @return the progress, several times a second; the last item contains the result
	 */
	public Flux<Progress> run(Flux<byte[]> document) {
		Flux<Progress> progress = Flux.interval(PROGRESS_PERIOD).onBackpressureDrop().map((tick) -> progress(null));
		Mono<Progress> last = chunks(document).flatMap(this::count, parallelism(), 1)
			.publishOn(Schedulers.boundedElastic(), 1)
			.doOnNext(this::add)
			.then(Mono.fromSupplier(this::finish));
		return Flux.merge(1, progress, last)
			.takeUntil((item) -> item.result() != null)
			.startWith(Flux.defer(() -> Flux.just(progress(null))));
	}

	// Requests a piece only when a worker is free, so backpressure reaches the sender
	private Flux<byte[]> chunks(Flux<byte[]> document) {
		Chunker chunker = new Chunker();
		return document.concatMap((piece) -> chunks(chunker, ByteBuffer.wrap(piece)), PREFETCH)
			.concatWith(Mono.fromSupplier(chunker::rest));
	}

	private Flux<byte[]> chunks(Chunker chunker, ByteBuffer piece) {
		return Flux.generate((sink) -> {
			byte[] chunk = chunker.next(piece);
			if (chunk != null) {
				sink.next(chunk);
			}
			else {
				sink.complete();
			}
		});
	}

	// Two chunks for each worker: one being counted and one in transit
	private int parallelism() {
		return Math.max(4, Math.min(2 * this.workers.labels().size(), 32));
	}

	private Mono<Counted> count(byte[] chunk) {
		return this.workers.count(chunk)
			.map((counts) -> new Counted(chunk.length, counts))
			.doOnSubscribe((subscription) -> this.inFlight.incrementAndGet())
			.doFinally((signal) -> this.inFlight.decrementAndGet());
	}

	private void add(Counted counted) {
		ChunkCounts counts = counted.counts();
		try {
			this.words.add(counts.words(), counts.counts());
		}
		catch (IOException ex) {
			throw noSpace(ex);
		}
		this.shares.merge(counts.worker(), new Share(1, counted.bytes()), Share::plus);
	}

	private Progress finish() {
		try {
			return progress(this.words.finish(TOP));
		}
		catch (IOException ex) {
			throw noSpace(ex);
		}
	}

	private RpcException noSpace(IOException ex) {
		return new RpcException(
				RpcStatus.RESOURCE_EXHAUSTED, "The document has more distinct words than fit into "
						+ "memory, and they cannot be written to " + System.getProperty("java.io.tmpdir") + ": " + ex,
				ex);
	}

	private Progress progress(@Nullable Result result) {
		this.workers.labels().forEach((worker) -> this.shares.putIfAbsent(worker, new Share(0, 0)));
		Map<String, Share> shares = new TreeMap<>(this.shares);
		Share total = shares.values().stream().reduce(new Share(0, 0), Share::plus);
		return new Progress(total.chunks(), total.bytes(), this.inFlight.get(), this.workers.retries(), shares, result);
	}

	/**
	 * Delete the temporary files. This method blocks.
	 */
	@Override
	public void close() {
		try {
			this.words.close();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private record Counted(int bytes, ChunkCounts counts) {
	}

}
