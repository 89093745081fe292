package io.rpcnet.client;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.io.InputStreamResource;
import org.springframework.core.io.Resource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a call keeps the arguments that it was made with, although its caller
 * changes them.
 */
class FixedArgumentsTests {

	private static final int BLOCKS = 200;

	private static final Queue<byte[]> arrived = new ConcurrentLinkedQueue<>();

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withFixedMembership();

	private static ConfigurableApplicationContext server;

	private static RpcClientFactory clients;

	private static volatile CompletableFuture<Void> intercepted = CompletableFuture.completedFuture(null);

	@BeforeAll
	static void start() {
		server = nodes.start(Server.class);
		nodes.join("one", server, Map.of(), "batch.Rows", "batch.Unavailable");
		clients = nodes.start(Client.class, "--rpcnet.client.wait-for-worker=1m", "--rpcnet.client.timeout=2m")
			.getBean(RpcClientFactory.class);
	}

	@Test
	void whileTheCallWaitsForANode() {
		CompletableFuture<List<Integer>> saved = callAndClear(clients.create(LateRows.class)::saveLate);
		nodes.join("two", server, Map.of(), "batch.LateRows");
		assertThat(saved).succeedsWithin(SOON).isEqualTo(List.of(1, 2, 3));
	}

	@Test
	void whenTheCallIsRetried() {
		CompletableFuture<List<Integer>> saved = callAndClear(clients.create(Rows.class)::saveAtSecondAttempt);
		server.getBean(Service.class).rejection.complete(null);
		assertThat(saved).succeedsWithin(SOON).isEqualTo(List.of(1, 2, 3));
	}

	@Test
	void whileAnInterceptorDelaysTheCall() {
		Rows rows = clients.create(Rows.class);
		intercepted = new CompletableFuture<>();
		List<CompletableFuture<List<Integer>>> saved = List.of(callAndClear((batch) -> rows.save("stock", batch)),
				callAndClear((batch) -> rows.upload(batch, Flux.just("tea"))),
				callAndClear((batch) -> rows.attach(batch, new InputStreamResource(InputStream.nullInputStream()))));
		intercepted.complete(null);
		assertThat(saved).allSatisfy((each) -> assertThat(each).succeedsWithin(SOON).isEqualTo(List.of(1, 2, 3)));
	}

	@Test
	void callThatAnInterceptorHasAnsweredReadsNoFile() {
		InputStream content = new ByteArrayInputStream(new byte[] { 1, 2 });
		assertThat(clients.create(Rows.class).cached(new InputStreamResource(content))).succeedsWithin(SOON)
			.isEqualTo("hit");
		assertThat(content).hasBinaryContent(new byte[] { 1, 2 });
	}

	@Test
	void whenAPublisherHasBeenSubscribedTo() {
		Rows rows = clients.create(Rows.class);
		intercepted = new CompletableFuture<>();
		List<CompletableFuture<List<Integer>>> saved = List.of(callAndClear((batch) -> rows.note(batch).toFuture()),
				callAndClear((batch) -> rows.list(batch).collectList().toFuture()));
		intercepted.complete(null);
		assertThat(saved).allSatisfy((each) -> assertThat(each).succeedsWithin(SOON).isEqualTo(List.of(1, 2, 3)));
	}

	@Test
	void whenAFallbackResponds() {
		intercepted = new CompletableFuture<>();
		CompletableFuture<List<Integer>> saved = callAndClear(clients.create(Unavailable.class)::fail);
		intercepted.complete(null);
		assertThat(saved).succeedsWithin(SOON).isEqualTo(List.of(1, 2, 3));
	}

	@Test
	void whenARawBufferIsFilledAgain() {
		Rows rows = clients.create(Rows.class);
		assertAllBlocksArrive(() -> blocks().doOnNext(rows::send).blockLast());
		assertAllBlocksArrive(() -> blocks().map(ByteBuffer::wrap).doOnNext(rows::store).blockLast());
		assertAllBlocksArrive(() -> rows.storeAll(blocks()));
		assertAllBlocksArrive(() -> rows.load().doOnNext(arrived::add).blockLast(SOON));
	}

	private static void assertAllBlocksArrive(Runnable transfer) {
		arrived.clear();
		transfer.run();
		Awaitility.await().atMost(SOON).until(() -> arrived.size() == BLOCKS);
		assertThat(arrived).allMatch((block) -> block[0] == block[block.length - 1])
			.map((block) -> block[0])
			.doesNotHaveDuplicates();
	}

	private static Flux<byte[]> blocks() {
		byte[] buffer = new byte[8192];
		return Flux.range(0, BLOCKS).map((number) -> {
			Arrays.fill(buffer, number.byteValue());
			return buffer;
		});
	}

	private static CompletableFuture<List<Integer>> callAndClear(
			Function<List<Integer>, CompletableFuture<List<Integer>>> method) {
		List<Integer> batch = new ArrayList<>(List.of(1, 2, 3));
		CompletableFuture<List<Integer>> saved = method.apply(batch);
		batch.clear();
		return saved;
	}

	@RpcContract(name = "batch.Rows")
	interface Rows {

		CompletableFuture<List<Integer>> save(String table, List<Integer> rows);

		CompletableFuture<List<Integer>> upload(List<Integer> rows, Flux<String> notes);

		CompletableFuture<List<Integer>> attach(List<Integer> rows, Resource file);

		CompletableFuture<String> cached(Resource file);

		Mono<List<Integer>> note(List<Integer> rows);

		Flux<Integer> list(List<Integer> rows);

		@RpcMethod(oneway = true)
		void send(byte[] block);

		CompletableFuture<Void> store(ByteBuffer block);

		void storeAll(Flux<byte[]> blocks);

		Flux<byte[]> load();

		@RpcMethod(idempotent = true)
		CompletableFuture<List<Integer>> saveAtSecondAttempt(List<Integer> rows);

	}

	@RpcContract(name = "batch.LateRows")
	interface LateRows {

		CompletableFuture<List<Integer>> saveLate(List<Integer> rows);

	}

	@RpcContract(name = "batch.Unavailable")
	interface Unavailable {

		CompletableFuture<List<Integer>> fail(List<Integer> rows);

	}

	@RpcService
	static class Service implements Rows, LateRows, Unavailable {

		private final CompletableFuture<Void> rejection = new CompletableFuture<>();

		private final AtomicBoolean attempted = new AtomicBoolean();

		@Override
		public CompletableFuture<List<Integer>> save(String table, List<Integer> rows) {
			return saveLate(rows);
		}

		@Override
		public CompletableFuture<List<Integer>> upload(List<Integer> rows, Flux<String> notes) {
			return notes.then(Mono.just(rows)).toFuture();
		}

		@Override
		public CompletableFuture<List<Integer>> attach(List<Integer> rows, Resource file) {
			return saveLate(rows);
		}

		@Override
		public CompletableFuture<String> cached(Resource file) {
			return CompletableFuture.completedFuture("miss");
		}

		@Override
		public CompletableFuture<List<Integer>> saveAtSecondAttempt(List<Integer> rows) {
			return this.attempted.getAndSet(true) ? saveLate(rows) : this.rejection.thenApply((done) -> {
				throw new RpcException(RpcStatus.UNAVAILABLE, "Try again");
			});
		}

		@Override
		public CompletableFuture<List<Integer>> saveLate(List<Integer> rows) {
			return CompletableFuture.completedFuture(rows);
		}

		@Override
		public Mono<List<Integer>> note(List<Integer> rows) {
			return Mono.just(rows);
		}

		@Override
		public Flux<Integer> list(List<Integer> rows) {
			return Flux.fromIterable(rows);
		}

		@Override
		public CompletableFuture<List<Integer>> fail(List<Integer> rows) {
			throw new RpcException(RpcStatus.UNAVAILABLE, "The database restarts");
		}

		@Override
		public void send(byte[] block) {
			arrived.add(block);
		}

		@Override
		public CompletableFuture<Void> store(ByteBuffer block) {
			byte[] bytes = new byte[block.remaining()];
			block.get(bytes);
			send(bytes);
			return CompletableFuture.completedFuture(null);
		}

		@Override
		public void storeAll(Flux<byte[]> blocks) {
			blocks.toIterable().forEach(this::send);
		}

		@Override
		public Flux<byte[]> load() {
			return blocks();
		}

	}

	@EnableAutoConfiguration
	@Import(Service.class)
	static class Server {

	}

	@EnableAutoConfiguration
	static class Client {

		@Bean
		RpcFallback<Unavailable> outbox() {
			return (cause) -> CompletableFuture::completedFuture;
		}

		@Bean
		RpcClientInterceptor answerOrDelay() {
			return (call, chain) -> call.method().getName().equals("cached") ? Flux.just("hit")
					: Mono.fromFuture(intercepted).thenMany(Flux.defer(() -> chain.proceed(call.context())));
		}

	}

}
