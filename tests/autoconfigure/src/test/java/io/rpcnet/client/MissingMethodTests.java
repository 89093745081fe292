package io.rpcnet.client;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import io.rsocket.SocketAcceptor;
import io.rsocket.core.RSocketServer;
import io.rsocket.transport.netty.server.CloseableChannel;
import io.rsocket.transport.netty.server.TcpServerTransport;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.Relay;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for methods that only some nodes of a contract have, as in a rolling update. */
class MissingMethodTests {

	private static final String CONTRACT = "updated.Orders";

	private static final List<String> noted = new CopyOnWriteArrayList<>();

	private static final AtomicInteger failed = new AtomicInteger();

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withFixedMembership();

	private static ConfigurableApplicationContext older;

	private static ConfigurableApplicationContext newer;

	private ConfigurableApplicationContext caller;

	private NewOrders orders;

	@BeforeAll
	static void start() {
		older = nodes.start(OldWorker.class);
		newer = nodes.start(NewWorker.class);
	}

	@BeforeEach
	void connect() {
		noted.clear();
		failed.set(0);
		this.caller = nodes.start(Caller.class);
		this.orders = this.caller.getBean(NewOrders.class);
	}

	@AfterEach
	void leave() {
		nodes.membership().nodes().all().forEach(nodes.membership()::leave);
	}

	private static void joinOlder(int count) {
		for (int i = 0; i < count; i++) {
			nodes.join("older-" + i, older, Map.of(), CONTRACT);
		}
	}

	private static void joinNewer() {
		nodes.join("newer", newer, Map.of(), CONTRACT);
	}

	@Test
	void callsGoToTheOnlyNodeThatHasTheMethod() {
		joinOlder(5);
		joinNewer();
		for (int i = 0; i < 30; i++) {
			assertThat(this.orders.cancel("1").block(SOON)).isEqualTo("cancelled 1");
			assertThat(this.orders.list("1").collectList().block(SOON)).containsExactly("1");
			assertThat(this.orders.sum(Flux.just(1, 2)).block(SOON)).isEqualTo(3);
		}
	}

	@Test
	@Tag("slow")
	void oneWayCallsGoToTheOnlyNodeThatHasTheMethod() {
		joinOlder(5);
		joinNewer();
		for (int i = 0; i < 30; i++) {
			this.orders.note("n").block(SOON);
		}
		Awaitility.await().atMost(SOON).until(() -> noted.size() == 30);
	}

	@Test
	@Tag("slow")
	@ExtendWith(OutputCaptureExtension.class)
	void whenNoNodeHasTheMethodThenCallsFailUntilOneHas(CapturedOutput output) {
		joinOlder(2);
		assertUnimplemented(this.orders.cancel("1"));
		this.orders.note("n").block(SOON);
		Awaitility.await()
			.atMost(SOON)
			.untilAsserted(() -> assertThat(output).containsPattern("Dropped a one-way call.*UNIMPLEMENTED"));
		joinNewer();
		Awaitility.await()
			.atMost(SOON)
			.ignoreExceptions()
			.until(() -> "cancelled 1".equals(this.orders.cancel("1").block(SOON)));
		this.orders.note("n").block(SOON);
		Awaitility.await().atMost(SOON).until(() -> noted.size() == 1);
	}

	@Test
	@Tag("slow")
	void whenAMethodWasRenamedThenTheFailureNamesTheNodeAndTheMostSimilarOne() {
		joinOlder(1);
		OldOrders former = this.caller.getBean(RpcClientFactory.class).create(OldOrders.class);
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> former.places("tea"))
			.withMessageContainingAll("'updated.Orders.places'", "node 'self'", "'updated.Orders.place'");
	}

	@Test
	@Tag("slow")
	void whenANodeComesBackWithTheMethodThenItGetsTheCalls() throws Exception {
		try (Relay link = new Relay()) {
			link.leadTo(older.getBean(RpcServer.class).address().getPort());
			nodes.membership().join(FixedMembership.node("updated", "127.0.0.1:" + link.port(), Map.of(), CONTRACT));
			assertUnimplemented(this.orders.cancel("1"));
			link.cut();
			link.leadTo(newer.getBean(RpcServer.class).address().getPort());
			assertThat(this.orders.cancel("1").retry().block(SOON)).isEqualTo("cancelled 1");
		}
	}

	@Test
	void whatAHandlerFailsAsUnimplementedIsExecutedOnce() {
		joinNewer();
		nodes.join("newer-2", newer, Map.of(), CONTRACT);
		assertUnimplemented(this.orders.fail());
		assertThat(failed).hasValue(1);
	}

	@Test
	@Tag("slow")
	void serverWithoutACatalogGetsAOneWayCallAsItsOnlyRequest() {
		List<String> routes = new CopyOnWriteArrayList<>();
		CloseableChannel other = RSocketServer.create(SocketAcceptor.forRequestResponse((request) -> {
			routes.add(CallMetadata.decodeRoute(request.sliceMetadata()));
			request.release();
			return Mono.empty();
		})).bindNow(TcpServerTransport.create("127.0.0.1", 0));
		try {
			String address = "127.0.0.1:" + other.address().getPort();
			nodes.membership().join(FixedMembership.node("other", address, Map.of(), CONTRACT));
			this.orders.note("n").block(SOON);
			Awaitility.await().atMost(SOON).untilAsserted(() -> assertThat(routes).containsExactly(CONTRACT + ".note"));
		}
		finally {
			other.dispose();
		}
	}

	private static void assertUnimplemented(Mono<?> call) {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> call.block(SOON))
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.UNIMPLEMENTED));
	}

	@RpcContract(name = CONTRACT)
	interface Orders {

		Mono<String> place(String article);

	}

	@RpcContract(name = CONTRACT)
	interface OldOrders {

		String places(String article);

	}

	@RpcContract(name = CONTRACT)
	interface NewOrders extends Orders {

		Mono<String> cancel(String id);

		Flux<String> list(String id);

		Mono<Integer> sum(Flux<Integer> numbers);

		@RpcMethod(oneway = true)
		Mono<Void> note(String text);

		Mono<String> fail();

	}

	@RpcService
	static class OrderService implements Orders {

		@Override
		public Mono<String> place(String article) {
			return Mono.just("placed");
		}

	}

	@RpcService
	static class NewOrderService implements NewOrders {

		@Override
		public Mono<String> place(String article) {
			return Mono.just("placed");
		}

		@Override
		public Mono<String> cancel(String id) {
			return Mono.just("cancelled " + id);
		}

		@Override
		public Flux<String> list(String id) {
			return Flux.just(id);
		}

		@Override
		public Mono<Integer> sum(Flux<Integer> numbers) {
			return numbers.reduce(0, Integer::sum);
		}

		@Override
		public Mono<Void> note(String text) {
			noted.add(text);
			return Mono.empty();
		}

		@Override
		public Mono<String> fail() {
			failed.incrementAndGet();
			return Mono.error(new RpcException(RpcStatus.UNIMPLEMENTED, "Not yet"));
		}

	}

	@EnableAutoConfiguration
	@Import(OrderService.class)
	static class OldWorker {

	}

	@EnableAutoConfiguration
	@Import(NewOrderService.class)
	static class NewWorker {

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = NewOrders.class)
	static class Caller {

	}

}
