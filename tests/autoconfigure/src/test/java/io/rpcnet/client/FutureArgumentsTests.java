package io.rpcnet.client;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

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
 * Tests that a future sends its arguments as they were when its method returned.
 */
class FutureArgumentsTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withFixedMembership();

	private static ConfigurableApplicationContext server;

	private static RpcClientFactory clients;

	private static volatile CompletableFuture<Void> intercepted = CompletableFuture.completedFuture(null);

	@BeforeAll
	static void start() {
		server = nodes.start(Server.class);
		nodes.join("one", server, Map.of(), "batch.Rows");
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

		@RpcMethod(idempotent = true)
		CompletableFuture<List<Integer>> saveAtSecondAttempt(List<Integer> rows);

	}

	@RpcContract(name = "batch.LateRows")
	interface LateRows {

		CompletableFuture<List<Integer>> saveLate(List<Integer> rows);

	}

	@RpcService
	static class Service implements Rows, LateRows {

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

	}

	@EnableAutoConfiguration
	@Import(Service.class)
	static class Server {

	}

	@EnableAutoConfiguration
	static class Client {

		@Bean
		RpcClientInterceptor answerOrDelay() {
			return (call, chain) -> call.method().getName().equals("cached") ? Flux.just("hit")
					: Mono.fromFuture(intercepted).thenMany(Flux.defer(() -> chain.proceed(call.context())));
		}

	}

}
