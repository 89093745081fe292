package io.rpcnet.benchmarks.harness;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcClientFactory;

/**
 * Calls the samples as a team of its own would, with its own view of their contracts.
 */
public final class SampleCalls extends ClusterCalls {

	private static final byte[] WORDS = "the quick brown fox jumps over the lazy dog ".repeat(10)
		.getBytes(StandardCharsets.UTF_8);

	private static final int PIECES = 8;

	private static final Duration BETWEEN_PIECES = Duration.ofMillis(250);

	private final WordCount words;

	private final OneWayWordCount oneWay;

	private final Analyzer analyzer;

	public SampleCalls(LocalCluster cluster, List<String> tls) {
		super(Application.class, cluster, tls);
		this.words = client(WordCount.class);
		this.oneWay = client(RpcClientFactory.class).create(OneWayWordCount.class);
		this.analyzer = client(Analyzer.class);
	}

	/**
	 * Call a worker.
	 * @param completion hears how the call ended
	 */
	public void count(Completion completion) {
		this.words.count(WORDS).subscribe(completion::succeeded, completion::failed);
	}

	/** Make a one-way call to a worker. */
	public void countOneWay(Completion completion) {
		this.oneWay.count(WORDS).thenReturn(true).subscribe(completion::succeeded, completion::failed);
	}

	/**
	 * Call a director.
	 * @param completion hears how the call ended
	 */
	public void workers(Completion completion) {
		this.analyzer.workers().subscribe(completion::succeeded, completion::failed);
	}

	/**
	 * Have a director analyse a document that takes some seconds to come.
	 * @param completion hears how the stream ended
	 */
	public void analyze(Completion completion) {
		Flux<byte[]> pieces = Flux.fromStream(IntStream.range(0, PIECES).boxed())
			.concatMap((piece) -> Mono.just(WORDS).delayElement(BETWEEN_PIECES));
		this.analyzer.analyze(pieces).last().subscribe(completion::succeeded, completion::failed);
	}

	@RpcContract(name = "text.WordCount")
	interface WordCount {

		@RpcMethod(idempotent = true)
		Mono<Counts> count(byte[] chunk);

		record Counts(String worker, List<String> words, List<Integer> counts) {

		}

	}

	@RpcContract(name = "text.WordCount")
	interface OneWayWordCount {

		@RpcMethod(oneway = true)
		Mono<Void> count(byte[] chunk);

	}

	@RpcContract(name = "text.Analyzer")
	interface Analyzer {

		Flux<Progress> analyze(Flux<byte[]> document);

		Mono<Team> workers();

		record Progress(long chunks, long bytes) {

		}

		record Team(String director, List<String> workers) {

		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = { WordCount.class, Analyzer.class })
	static class Application {

	}

}
