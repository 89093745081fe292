package io.rpcnet.client;

import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for calls to workers that have no room for them. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class FullWorkerTests {

	private static final String CONTRACT = "full.Work";

	private static final AtomicInteger begun = new AtomicInteger();

	private static CountDownLatch release;

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withFixedMembership();

	@BeforeEach
	void reset() {
		begun.set(0);
		release = new CountDownLatch(1);
	}

	@AfterEach
	void stop() {
		release.countDown();
	}

	private void join(String name, String... arguments) {
		String[] all = new String[arguments.length + 1];
		System.arraycopy(arguments, 0, all, 1, arguments.length);
		all[0] = "--test.name=" + name;
		this.nodes.join(name, this.nodes.start(Worker.class, all), Map.of("name", name), CONTRACT);
	}

	private Work caller() {
		return this.nodes.start(Caller.class).getBean(Work.class);
	}

	/** Let another application fill a worker. */
	private void fill(String name) {
		Work busy = caller();
		RpcContext tags = RpcContext.ofTags(Map.of("name", name));
		awaitAnswer(busy, name);
		AtomicInteger refused = new AtomicInteger();
		Mono<Void> hanging = busy.hang()
			.contextWrite(tags::putInto)
			.doOnError((ex) -> refused.incrementAndGet())
			.onErrorComplete();
		hanging.subscribe();
		Awaitility.await().atMost(SOON).until(() -> begun.get() > 0);
		Awaitility.await().atMost(SOON).until(() -> {
			hanging.subscribe();
			return refused.get() > 0;
		});
	}

	private static void awaitAnswer(Work work, String name) {
		RpcContext tags = RpcContext.ofTags(Map.of("name", name));
		Awaitility.await()
			.atMost(SOON)
			.ignoreExceptions()
			.until(() -> name.equals(work.name().contextWrite(tags::putInto).block(SOON)));
	}

	private static RpcStatus failure(Mono<?> call) {
		return call.map((answer) -> RpcStatus.INTERNAL)
			.onErrorResume(RpcException.class, (ex) -> Mono.just(ex.status()))
			.block(SOON);
	}

	@Test
	void whatFindsNoPlaceInTheQueueGoesToAnotherWorker(CapturedOutput output) {
		join("full", "--rpcnet.server.handlers.max-threads=1", "--rpcnet.server.handlers.queue-capacity=1");
		fill("full");
		join("idle");
		assertIdleAnswers();
		assertThat(output).doesNotContain("failed with RESOURCE_EXHAUSTED, request id");
	}

	@Test
	void whatExceedsALimitOfRequestsGoesToAnotherWorker() {
		join("full", "--rpcnet.server.max-concurrent-requests=1");
		fill("full");
		join("idle");
		assertIdleAnswers();
	}

	private void assertIdleAnswers() {
		Work work = caller();
		awaitAnswer(work, "idle");
		for (int i = 0; i < 50; i++) {
			assertThat(work.name().block(SOON)).isEqualTo("idle");
		}
	}

	@Test
	void whatAHandlersOwnPoolRejectsIsNotRepeated() {
		join("one");
		join("two");
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> caller().reject().block(SOON))
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.RESOURCE_EXHAUSTED));
		assertThat(begun).hasValue(1);
	}

	@Test
	void whenAHandlersOwnPoolRejectsThenTheServerLogsTheCause(CapturedOutput output) {
		join("one");
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> caller().reject().block(SOON))
			.satisfies((ex) -> assertThat(output).contains("request id " + ex.requestId()
					+ ": java.util.concurrent.RejectedExecutionException: The handler's own pool"));
	}

	@Test
	void whoseOwnCallIsRejectedIsNotCalledAgain() {
		join("full", "--rpcnet.server.handlers.max-threads=1", "--rpcnet.server.handlers.queue-capacity=1");
		fill("full");
		join("one");
		join("two");
		int before = begun.get();
		assertThat(failure(caller().ask("full"))).isEqualTo(RpcStatus.RESOURCE_EXHAUSTED);
		assertThat(begun).hasValue(before + 1);
	}

	@RpcContract(name = CONTRACT)
	interface Work {

		Mono<String> name();

		Mono<Void> hang();

		Mono<String> reject();

		Mono<String> ask(String name);

	}

	@RpcContract(name = CONTRACT)
	interface BlockingWork {

		String name();

		void hang() throws InterruptedException;

		String reject();

		Mono<String> ask(String name);

	}

	@RpcService
	static class WorkService implements BlockingWork {

		private final String name;

		private final RpcClientFactory clients;

		WorkService(@Value("${test.name}") String name, RpcClientFactory clients) {
			this.name = name;
			this.clients = clients;
		}

		@Override
		public String name() {
			return this.name;
		}

		@Override
		public void hang() throws InterruptedException {
			begun.incrementAndGet();
			release.await();
		}

		@Override
		public String reject() {
			begun.incrementAndGet();
			throw new RejectedExecutionException("The handler's own pool");
		}

		@Override
		public Mono<String> ask(String name) {
			begun.incrementAndGet();
			RpcContext tags = RpcContext.ofTags(Map.of("name", name));
			return this.clients.create(Work.class).name().contextWrite(tags::putInto);
		}

	}

	@EnableAutoConfiguration
	@Import(WorkService.class)
	static class Worker {

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Work.class)
	static class Caller {

	}

}
