package io.rpcnet.director;

import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.reactivestreams.Subscription;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.retry.Retry;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for large streams and payloads through a director whose heap is a fraction of
 * them. All calls use one connection to the director.
 */
@Tag("slow")
class ForwardedStreamTests {

	private static final String HEAP = "64m";

	private static final int ITEM = 300_000;

	private static final int ITEMS = 300;

	private static final long BYTES = (long) ITEMS * ITEM;

	private static final int STREAMS = 50;

	private static final int PAYLOAD = 2_000_000;

	private static final long PAYLOADS = (long) STREAMS * PAYLOAD;

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withFixedMembership();

	private static FilesService service;

	private static Files files;

	private static DirectorProcess director;

	@BeforeAll
	static void start(@TempDir Path folder) throws Exception {
		ConfigurableApplicationContext worker = nodes.start(WorkerApplication.class);
		service = worker.getBean(FilesService.class);
		director = DirectorProcess.start(folder, HEAP, "forwarded.Files",
				worker.getBean(RpcServer.class).advertisedAddress());
		files = nodes
			.start(ClientApplication.class,
					"--rpcnet.client.contracts.[forwarded.Files].addresses=" + director.address(),
					"--rpcnet.client.timeout=1m", "--rpcnet.client.wait-for-worker=1m")
			.getBean(Files.class);
	}

	@AfterAll
	static void stop() {
		if (director != null) {
			director.close();
		}
	}

	private static Flux<byte[]> content(int items) {
		return Flux.range(0, items).map((number) -> new byte[ITEM]);
	}

	private static Mono<Long> size(Flux<byte[]> content) {
		return content.reduce(0L, (sum, part) -> sum + part.length);
	}

	private static Long together(Supplier<Mono<Long>> stream) {
		return Flux.range(0, STREAMS).flatMap((number) -> stream.get(), STREAMS).reduce(0L, Long::sum).block(SOON);
	}

	@AfterEach
	void directorLeaksNoBuffer() {
		assertThat(director.output()).doesNotContain("LEAK");
	}

	@Test
	void streamsLargerThanTheHeapPassInBothDirections() {
		assertThat(size(files.read(ITEMS)).block(SOON)).isEqualTo(BYTES);
		assertThat(files.write(content(ITEMS)).block(SOON)).isEqualTo(BYTES);
		assertThat(size(files.copy(content(ITEMS))).block(SOON)).isEqualTo(BYTES);
	}

	@Test
	void manyStreamsPassAtTheSameTime() {
		int items = ITEMS / STREAMS;
		assertThat(together(() -> untilTaken(size(files.read(items))))).isEqualTo(BYTES);
		assertThat(together(() -> files.write(content(items)))).isEqualTo(BYTES);
	}

	@Test
	void payloadsLargerThanTheHeapTogetherPassInBothDirections() {
		assertThat(together(() -> files.store(new byte[PAYLOAD]).map(Integer::longValue))).isEqualTo(PAYLOADS);
		assertThat(together(() -> untilTaken(files.load(PAYLOAD)).map((content) -> (long) content.length)))
			.isEqualTo(PAYLOADS);
	}

	/**
	 * Repeat a call as long as the director has no room for its response. It slows a
	 * worker down only for a few seconds, which a busy client may exceed.
	 */
	private static <T> Mono<T> untilTaken(Mono<T> call) {
		return call.retryWhen(Retry.fixedDelay(Long.MAX_VALUE, Duration.ofMillis(200))
			.filter((failure) -> failure instanceof RpcException known
					&& known.status() == RpcStatus.RESOURCE_EXHAUSTED));
	}

	@Test
	void whenAClientReadsSlowlyThenItsOtherCallsGoOn() {
		BaseSubscriber<byte[]> slow = new BaseSubscriber<>() {

			@Override
			protected void hookOnSubscribe(Subscription subscription) {
				request(1);
			}

		};
		files.read(ITEMS).subscribe(slow);
		assertThat(size(files.read(ITEMS)).block(SOON)).isEqualTo(BYTES);
		assertThat(files.size("a").block(SOON)).isEqualTo(1);
		slow.cancel();
	}

	@Test
	void whenAWorkerReadsSlowlyThenOtherCallsOfTheClientGoOn() {
		Mono<Long> slow = files.writeSlowly(content(ITEMS)).cache();
		slow.subscribe();
		assertThat(files.write(content(ITEMS)).block(SOON)).isEqualTo(BYTES);
		assertThat(files.size("a").block(SOON)).isEqualTo(1);
		service.goOn.tryEmitEmpty().orThrow();
		assertThat(slow.block(SOON)).isEqualTo(BYTES);
	}

	@RpcContract(name = "forwarded.Files")
	interface Files {

		Flux<byte[]> read(int items);

		Mono<Long> write(Flux<byte[]> content);

		Mono<Long> writeSlowly(Flux<byte[]> content);

		Flux<byte[]> copy(Flux<byte[]> content);

		Mono<Integer> store(byte[] content);

		Mono<byte[]> load(int size);

		Mono<Integer> size(String name);

	}

	@RpcService
	static class FilesService implements Files {

		private final Sinks.One<Boolean> goOn = Sinks.one();

		@Override
		public Mono<Integer> store(byte[] content) {
			return Mono.just(content.length);
		}

		@Override
		public Mono<byte[]> load(int size) {
			return Mono.just(new byte[size]);
		}

		@Override
		public Flux<byte[]> read(int items) {
			return content(items);
		}

		@Override
		public Mono<Long> write(Flux<byte[]> content) {
			return ForwardedStreamTests.size(content);
		}

		@Override
		public Mono<Long> writeSlowly(Flux<byte[]> content) {
			return ForwardedStreamTests.size(content.concatMap((part) -> this.goOn.asMono().thenReturn(part), 1));
		}

		@Override
		public Flux<byte[]> copy(Flux<byte[]> content) {
			return content;
		}

		@Override
		public Mono<Integer> size(String name) {
			return Mono.just(name.length());
		}

	}

	@EnableAutoConfiguration
	@Import(FilesService.class)
	static class WorkerApplication {

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Files.class)
	static class ClientApplication {

	}

}
