package io.rpcnet.observability;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.contextpropagation.ObservationThreadLocalAccessor;
import io.micrometer.tracing.BaggageInScope;
import io.micrometer.tracing.Tracer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.MDC;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcClient;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for baggage on the path HTTP, RPC, director, RPC, HTTP. A subclass chooses the
 * tracer. The director has a tracer, but none of the baggage properties.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
abstract class AbstractBaggageTests {

	private static final String TRACE_ID = "0af7651916cd43dd8448eb211c80319c";

	private static final String[] BAGGAGE = { "--management.tracing.baggage.remote-fields=tenant,x-region",
			"--management.tracing.baggage.correlation.fields=tenant" };

	/** The headers of the last HTTP request of each worker. */
	private static final BlockingQueue<Headers> received = new LinkedBlockingQueue<>();

	private final NodesExtension nodes = NodesExtension.withTls()
		.properties("rpcnet.client.timeout=1m", "rpcnet.client.wait-for-worker=1m");

	private final HttpClient http = HttpClient.newHttpClient();

	private final String excluded;

	private HttpServer backend;

	private ConfigurableApplicationContext front;

	/**
	 * Create the tests.
	 * @param excluded the auto-configuration of the other tracer
	 */
	AbstractBaggageTests(Class<?> excluded) {
		this.excluded = "--spring.autoconfigure.exclude=" + excluded.getName();
	}

	@BeforeAll
	void start() throws IOException {
		this.backend = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		this.backend.createContext("/", (exchange) -> {
			received.add(exchange.getRequestHeaders());
			exchange.sendResponseHeaders(204, -1);
			exchange.close();
		});
		this.backend.start();
		ConfigurableApplicationContext director = this.nodes.start(Director.class, this.nodes.certificate("director"),
				this.excluded, "--rpcnet.node.role=director", "--rpcnet.director.forward=baggage.*",
				"--rpcnet.director.attach.[attached]=baggage.*", "--rpcnet.director.withhold-tokens=false");
		String address = director.getBean(RpcServer.class).advertisedAddress();
		startWorker("member", NodesExtension.seed(director));
		startWorker("attached", "--rpcnet.node.attach-to=" + address);
		this.front = this.nodes.start(Front.class,
				this.nodes.certificate("front").andThen((builder) -> builder.web(WebApplicationType.SERVLET)),
				this.excluded, BAGGAGE[0], BAGGAGE[1], "--server.address=127.0.0.1", "--server.port=0",
				"--server.max-http-request-header-size=64KB", "--rpcnet.cluster.enabled=false",
				"--rpcnet.client.directors=" + address);
	}

	private void startWorker(String name, String connection) {
		this.nodes.start(Worker.class, this.nodes.certificate(name), this.excluded, BAGGAGE[0], BAGGAGE[1], connection,
				"--rpcnet.node.tags.kind=" + name, "--backend=http://127.0.0.1:" + this.backend.getAddress().getPort());
	}

	@AfterAll
	void stop() {
		this.nodes.close();
		this.backend.stop(0);
	}

	@ParameterizedTest
	@CsvSource({ "member/blocking, 01", "member/blocking, 00", "attached/blocking, 01", "attached/blocking, 00",
			"member/one-way, 00", "attached/one-way, 01", "member/stream, 00", "attached/channel, 00",
			"member/subscriber, 00", "member/subscriber, 01" })
	void baggageReachesTheHandlerAndItsHttpRequests(String path, String flags) throws Exception {
		Headers headers = request(path, flags, "baggage", "tenant=acme", "X-Region", "eu");
		assertThat(headers.getFirst("traceparent")).contains(TRACE_ID).endsWith(flags);
		assertThat(headers.getFirst("baggage")).contains("tenant=acme");
		assertThat(headers.getFirst("x-region")).isEqualTo("eu");
		assertThat(headers.getFirst("seen")).as("in the tracer and in the MDC").isEqualTo("acme acme");
	}

	@ParameterizedTest
	@CsvSource({ "member/created, 00", "member/created, 01", "member/created-by-handler, 00" })
	void baggageThatTheApplicationCreatesIsSent(String path, String flags) throws Exception {
		assertThat(request(path, flags).getFirst("seen")).isEqualTo("own own");
	}

	@Test
	void baggageDoesNotReachALaterCall() throws Exception {
		request("member/blocking", "00", "baggage", "tenant=acme");
		Headers headers = request("member/blocking", "00");
		assertThat(headers.getFirst("seen")).isEqualTo("null null");
		assertThat(headers.keySet()).doesNotContain("Baggage", "Tenant");
	}

	@ParameterizedTest
	@CsvSource({ "00, tenant=acme, acme acme", "01, tenant=acme, acme acme", "00, '', null null", "01, '', null null" })
	void callThatAnotherRequestResumesKeepsItsOwnBaggage(String flags, String baggage, String seen) throws Exception {
		assertThat(request("member/resumed", flags, "baggage", baggage).getFirst("seen")).isEqualTo(seen);
	}

	@Test
	void headerThatDoesNotFitIsDroppedWithAWarning(CapturedOutput output) throws Exception {
		Headers headers = request("member/blocking", "00", "tenant", "acme", "X-Region", "x".repeat(20_000));
		assertThat(headers.getFirst("seen")).isEqualTo("acme acme");
		assertThat(headers.getFirst("x-region")).isNull();
		assertThat(output).contains("baggage is limited to 16384 bytes");
	}

	Headers request(String path, String flags, String... headers) throws Exception {
		HttpRequest.Builder request = HttpRequest
			.newBuilder(URI.create("http://127.0.0.1:%s/%s"
				.formatted(this.front.getEnvironment().getProperty("local.server.port"), path)))
			.header("traceparent", "00-%s-b7ad6b7169203331-%s".formatted(TRACE_ID, flags));
		HttpResponse<String> response = this.http.send(
				((headers.length > 0) ? request.headers(headers) : request).build(),
				HttpResponse.BodyHandlers.ofString());
		assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
		return received.poll(SOON.toSeconds(), TimeUnit.SECONDS);
	}

	@RpcContract(name = "baggage.Orders")
	interface Orders {

		void blocking(RpcContext context);

		Mono<Void> nested(RpcContext context);

		@RpcMethod(oneway = true)
		void oneWay(RpcContext context);

		Flux<Integer> stream(RpcContext context);

		Integer channel(RpcContext context, Flux<Integer> items);

		void createBaggage(RpcContext context);

		Mono<Void> resumedByOtherRequest(RpcContext context);

	}

	@RpcService
	static class OrderService implements Orders {

		private final RestClient backend;

		private final Tracer tracer;

		private final RpcClientFactory clients;

		OrderService(RestClient.Builder rest, @Value("${backend}") String url, Tracer tracer,
				RpcClientFactory clients) {
			this.backend = rest.baseUrl(url).build();
			this.tracer = tracer;
			this.clients = clients;
		}

		@Override
		public void blocking(RpcContext context) {
			this.backend.get()
				.header("seen", this.tracer.getAllBaggage().get("tenant") + " " + MDC.get("tenant"))
				.retrieve()
				.toBodilessEntity();
		}

		@Override
		public Mono<Void> nested(RpcContext context) {
			return this.clients.create(ReactiveOrders.class).blocking();
		}

		@Override
		public void oneWay(RpcContext context) {
			blocking(context);
		}

		// On another thread, only the Reactor context has the trace
		@Override
		public Flux<Integer> stream(RpcContext context) {
			return nested(context).subscribeOn(Schedulers.parallel()).thenMany(Flux.just(1));
		}

		@Override
		public Integer channel(RpcContext context, Flux<Integer> items) {
			blocking(context);
			return items.blockLast();
		}

		@Override
		@SuppressWarnings("try")
		public void createBaggage(RpcContext context) {
			try (BaggageInScope scope = this.tracer.createBaggageInScope("tenant", "own")) {
				nested(context).block();
			}
		}

		@Override
		@SuppressWarnings("try")
		public Mono<Void> resumedByOtherRequest(RpcContext context) {
			return Mono.create((sink) -> Schedulers.boundedElastic().schedule(() -> {
				try (Tracer.SpanInScope span = this.tracer.withSpan(this.tracer.spanBuilder().setNoParent().start());
						BaggageInScope scope = this.tracer.createBaggageInScope("tenant", "other")) {
					sink.success();
				}
			})).then(nested(context));
		}

	}

	@RpcContract(name = "baggage.Orders")
	interface ReactiveOrders {

		Mono<Void> blocking();

	}

	@RestController
	static class Pages {

		@RpcClient
		private Orders orders;

		@Autowired
		private Tracer tracer;

		@Autowired
		private ObservationRegistry observations;

		@GetMapping("/{kind}/{call}")
		@SuppressWarnings("try")
		void call(@PathVariable String kind, @PathVariable String call) {
			RpcContext worker = RpcContext.ofTags(Map.of("kind", kind));
			switch (call) {
				case "one-way" -> this.orders.oneWay(worker);
				case "stream" -> this.orders.stream(worker).blockLast();
				case "channel" -> this.orders.channel(worker, Flux.just(1));
				case "subscriber" -> this.orders.nested(worker)
					.subscribeOn(Schedulers.parallel())
					.contextWrite(
							Context.of(ObservationThreadLocalAccessor.KEY, this.observations.getCurrentObservation()))
					.block();
				case "resumed" -> this.orders.resumedByOtherRequest(worker).block();
				case "created-by-handler" -> this.orders.createBaggage(worker);
				case "created" -> {
					try (BaggageInScope scope = this.tracer.createBaggageInScope("tenant", "own")) {
						this.orders.blocking(worker);
					}
				}
				default -> this.orders.blocking(worker);
			}
		}

	}

	@EnableAutoConfiguration
	static class Director {

	}

	@EnableAutoConfiguration
	@Import(OrderService.class)
	static class Worker {

	}

	@EnableAutoConfiguration
	@Import(Pages.class)
	@ImportRpcClients(types = Orders.class)
	static class Front {

	}

}
