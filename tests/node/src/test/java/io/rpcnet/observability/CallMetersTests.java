package io.rpcnet.observability;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.netty.buffer.Unpooled;
import io.rsocket.RSocket;
import io.rsocket.core.RSocketConnector;
import io.rsocket.transport.netty.client.TcpClientTransport;
import io.rsocket.util.ByteBufPayload;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.FixedMembership;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.RouteMetadata;
import io.rpcnet.service.RpcServerInterceptor;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the meters of calls, over real connections, as Prometheus would scrape them.
 */
class CallMetersTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withFixedMembership();

	private static ConfigurableApplicationContext client;

	private static Meters remote;

	private static ConfigurableApplicationContext usual;

	private ConfigurableApplicationContext server;

	@BeforeAll
	static void start() {
		usual = nodes.start(UsualApplication.class);
		join(usual);
		client = nodes.start(ClientApplication.class);
		remote = client.getBean(Meters.class);
	}

	@BeforeEach
	void scrapeAnew() {
		this.server = usual;
		scrapeAnew(this.server);
		scrapeAnew(client);
	}

	private static void scrapeAnew(ConfigurableApplicationContext application) {
		// The last calls may still be counted behind their answers
		application.getBean(EventLoops.class).group().forEach((loop) -> loop.submit(() -> true).syncUninterruptibly());
		CompositeMeterRegistry registry = application.getBean(CompositeMeterRegistry.class);
		Set.copyOf(registry.getRegistries()).forEach(registry::remove);
		registry.add(new PrometheusMeterRegistry(PrometheusConfig.DEFAULT));
	}

	private static void join(ConfigurableApplicationContext server) {
		FixedMembership members = nodes.membership();
		members.nodes().all().forEach(members::leave);
		nodes.join("server", server, Map.of(), "meters.Meters");
	}

	// In place of the usual one, until the test is over
	private void startServer(Class<?> application, String... settings) {
		this.server = nodes.start(application, settings);
		join(this.server);
	}

	@AfterEach
	void returnToTheUsualServer() {
		if (this.server != usual) {
			join(usual);
			this.server.close();
		}
	}

	@Test
	void countsASuccessfulCallOnBothSides() {
		remote.echo("abc").block(SOON);
		assertSoon(this.server, """
				rpc_requests_total{method="echo",service="meters.Meters",side="server",status="OK"} 1.0""");
		assertSoon(client, """
				rpc_requests_total{method="echo",service="meters.Meters",side="client",status="OK"} 1.0""");
	}

	@Test
	void putsLatencyIntoTheGuidesBuckets() {
		remote.echo("abc").block(SOON);
		String series = "rpc_latency_seconds_bucket{method=\"echo\",service=\"meters.Meters\",side=\"server\",le=\"%s\"}";
		assertSoon(this.server, series.formatted("+Inf") + " 1");
		assertThat(scrape(this.server)).contains(series.formatted("0.001"), series.formatted("0.005"),
				series.formatted("0.01"), series.formatted("0.05"), series.formatted("0.1"), series.formatted("0.5"),
				series.formatted("1.0"));
	}

	@Test
	@Tag("slow")
	void whenApplicationConfiguresBucketsThenThoseAreUsed() {
		startServer(ServerApplication.class, "--management.metrics.distribution.slo.rpc.latency=2ms,3s");
		remote.echo("abc").block(SOON);
		assertSoon(this.server, "side=\"server\",le=\"3.0\"} 1");
		assertThat(scrape(this.server)).doesNotContain(
				"rpc_latency_seconds_bucket{method=\"echo\",service=\"meters.Meters\",side=\"server\",le=\"0.5\"");
	}

	@Test
	void countsAFailureWithItsStatus() {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> remote.fail().block(SOON));
		assertSoon(this.server, """
				rpc_requests_total{method="fail",service="meters.Meters",side="server",status="NOT_FOUND"} 1.0""");
		assertSoon(this.server, """
				rpc_errors_total{method="fail",service="meters.Meters",side="server",type="not_found"} 1.0""");
		assertSoon(client, """
				rpc_errors_total{method="fail",service="meters.Meters",side="client",type="not_found"} 1.0""");
	}

	@Test
	void countsABlockingHandlersVoidResult() {
		remote.blocking();
		assertSoon(this.server, """
				rpc_requests_total{method="blocking",service="meters.Meters",side="server",status="OK"} 1.0""");
		assertSoon(client, """
				rpc_requests_total{method="blocking",service="meters.Meters",side="client",status="OK"} 1.0""");
	}

	@Test
	void countsAOnewayCall() {
		remote.oneway("abc").block(SOON);
		assertSoon(this.server, """
				rpc_requests_total{method="oneway",service="meters.Meters",side="server",status="OK"} 1.0""");
	}

	@Test
	void countsWhatIsCancelledAndWhatIsTooLate() {
		remote.never(RpcContext.ofDeadlineAfter(Duration.ofMillis(50))).onErrorComplete().block(SOON);
		assertSoon(this.server, "rpc_requests_in_flight{side=\"server\"} 0.0");
		Disposable call = remote.never(null).subscribe();
		assertSoon(this.server, "rpc_requests_in_flight{side=\"server\"} 1.0");
		call.dispose();
		assertSoon(client, "side=\"client\",status=\"DEADLINE_EXCEEDED\"} 1.0");
		assertSoon(client, "side=\"client\",status=\"CANCELLED\"} 1.0");
		assertSoon(this.server, "rpc_requests_in_flight{side=\"server\"} 0.0");
		assertSoon(client, "rpc_requests_in_flight{side=\"client\"} 0.0");
	}

	@Test
	void showsWhatIsInFlight() {
		Disposable call = remote.never(null).subscribe();
		assertSoon(this.server, "rpc_requests_in_flight{side=\"server\"} 1.0");
		assertSoon(client, "rpc_requests_in_flight{side=\"client\"} 1.0");
		call.dispose();
	}

	@Test
	void countsTheItemsOfAStream() {
		remote.stream(3).collectList().block(SOON);
		String tags = "{method=\"stream\",service=\"meters.Meters\",side=\"%s\"}";
		for (ConfigurableApplicationContext side : new ConfigurableApplicationContext[] { this.server, client }) {
			String mine = tags.formatted((side == this.server) ? "server" : "client");
			assertSoon(side, "rpc_stream_duration_seconds_count" + mine + " 1");
			assertThat(scrape(side)).contains("rpc_stream_items_total" + mine + " 3.0",
					"rpc_stream_first_item_seconds_count" + mine + " 1", "rpc_streams_live" + mine + " 0.0");
			assertThat(scrape(side)).doesNotContain("rpc_latency_seconds_count" + mine);
		}
	}

	@Test
	void showsAStreamThatIsOpenUntilItIsCancelled() {
		Disposable stream = remote.stream(Integer.MAX_VALUE)
			.limitRate(1)
			.delayElements(Duration.ofHours(1))
			.subscribe();
		assertSoon(this.server, "rpc_streams_live{method=\"stream\",service=\"meters.Meters\",side=\"server\"} 1.0");
		stream.dispose();
		assertSoon(this.server, "rpc_streams_live{method=\"stream\",service=\"meters.Meters\",side=\"server\"} 0.0");
		assertSoon(this.server,
				"method=\"stream\",service=\"meters.Meters\",side=\"server\",status=\"CANCELLED\"} 1.0");
	}

	@Test
	void sumsUpPayloadsInEachDirection() {
		remote.bytes(new byte[100]).block(SOON);
		assertSoon(this.server, "rpc_payload_bytes_sum{direction=\"in\",side=\"server\"} 100.0");
		assertSoon(this.server, "rpc_payload_bytes_sum{direction=\"out\",side=\"server\"} 50.0");
		assertSoon(client, "rpc_payload_bytes_sum{direction=\"out\",side=\"client\"} 100.0");
		assertSoon(client, "rpc_payload_bytes_sum{direction=\"in\",side=\"client\"} 50.0");
	}

	@Test
	void showsConnections() {
		remote.echo("abc").block(SOON);
		assertSoon(this.server, "rpc_connections{side=\"server\"} 1.0");
		assertSoon(client, "rpc_connections{side=\"client\"} 1.0");
	}

	@Test
	@Tag("slow")
	void whateverCallersNameThenNoSeriesComesOfIt() {
		RSocket foreign = RSocketConnector.create()
			.metadataMimeType(CallMetadata.COMPOSITE_MIME_TYPE)
			.dataMimeType("application/cbor")
			.connect(TcpClientTransport.create(this.server.getBean(RpcServer.class).address()))
			.block(SOON);
		for (int i = 0; i < 50; i++) {
			RouteMetadata metadata = new RouteMetadata("made.Up" + i + ".method", 1, null);
			foreign
				.requestResponse(ByteBufPayload.create(Unpooled.EMPTY_BUFFER,
						metadata.encode("id", RouteMetadata.ANY_TIME, Map.of())))
				.onErrorComplete()
				.block(SOON);
		}
		foreign.dispose();
		assertSoon(this.server, """
				rpc_requests_total{method="unknown",service="unknown",side="server",status="UNIMPLEMENTED"} 50.0""");
		assertThat(scrape(this.server)).doesNotContain("made");
	}

	@Test
	@Tag("slow")
	void whenRequestIsShedThenItIsCountedByItsRoute() {
		startServer(ServerApplication.class, "--rpcnet.server.max-concurrent-requests=1");
		Disposable call = remote.never(null).subscribe();
		assertSoon(this.server, "rpc_requests_in_flight{side=\"server\"} 1.0");
		remote.echo("abc").onErrorComplete().block(SOON);
		assertSoon(this.server,
				"""
						rpc_requests_total{method="echo",service="meters.Meters",side="server",status="RESOURCE_EXHAUSTED"} 1.0""");
		call.dispose();
	}

	@Test
	@Tag("slow")
	void whenThereIsAnInterceptorThenCallsAreCountedAllTheSame() {
		startServer(InterceptedApplication.class);
		remote.echo("abc").block(SOON);
		remote.fail().onErrorComplete().block(SOON);
		remote.stream(2).blockLast(SOON);
		assertSoon(this.server, """
				rpc_requests_total{method="echo",service="meters.Meters",side="server",status="OK"} 1.0""");
		assertSoon(this.server, "method=\"fail\",service=\"meters.Meters\",side=\"server\",status=\"NOT_FOUND\"} 1.0");
		assertSoon(this.server, "method=\"stream\",service=\"meters.Meters\",side=\"server\",status=\"OK\"} 1.0");
	}

	@Test
	@Tag("slow")
	void commonTagsAreOnEachMeter() {
		startServer(ServerApplication.class, "--management.metrics.tags.region=eu");
		remote.echo("abc").block(SOON);
		assertSoon(this.server, """
				rpc_requests_total{method="echo",region="eu",service="meters.Meters",side="server",status="OK"} 1.0""");
	}

	@Test
	@Tag("slow")
	void eachCallIsCountedOnceWhenManyRunAtATime() {
		Flux.range(0, 2000).flatMap((i) -> remote.echo("abc"), 64).blockLast(SOON);
		assertSoon(this.server, """
				rpc_requests_total{method="echo",service="meters.Meters",side="server",status="OK"} 2000.0""");
		Timer latency = client.getBean(MeterRegistry.class).get("rpc.latency").tag("method", "echo").timer();
		Awaitility.await().untilAsserted(() -> assertThat(latency.count()).isEqualTo(2000));
	}

	private static void assertSoon(ConfigurableApplicationContext application, String line) {
		Awaitility.await().atMost(SOON).untilAsserted(() -> assertThat(scrape(application)).contains(line));
	}

	private static String scrape(ConfigurableApplicationContext application) {
		MeterRegistry registry = application.getBean(MeterRegistry.class);
		if (registry instanceof CompositeMeterRegistry composite) {
			registry = composite.getRegistries().iterator().next();
		}
		return ((PrometheusMeterRegistry) registry).scrape();
	}

	@RpcContract(name = "meters.Meters")
	interface Meters {

		Mono<String> echo(String text);

		Mono<Void> fail();

		Mono<byte[]> bytes(byte[] data);

		Mono<String> never(RpcContext context);

		Flux<Integer> stream(int items);

		void blocking();

		@RpcMethod(oneway = true)
		Mono<Void> oneway(String text);

	}

	@RpcService
	static class Service implements Meters {

		private final CountDownLatch called = new CountDownLatch(1);

		@Override
		public Mono<String> echo(String text) {
			return Mono.just(text);
		}

		@Override
		public Mono<Void> fail() {
			return Mono.error(new RpcException(RpcStatus.NOT_FOUND, "There is nothing"));
		}

		@Override
		public Mono<byte[]> bytes(byte[] data) {
			return Mono.just(new byte[50]);
		}

		@Override
		public Mono<String> never(RpcContext context) {
			return Mono.never();
		}

		@Override
		public Flux<Integer> stream(int items) {
			return Flux.range(0, items);
		}

		@Override
		public void blocking() {
			this.called.countDown();
		}

		@Override
		public Mono<Void> oneway(String text) {
			return Mono.empty();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class ServerApplication {

		@Bean
		Service service() {
			return new Service();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class InterceptedApplication extends ServerApplication {

		@Bean
		RpcServerInterceptor interceptor() {
			return (call, chain) -> chain.proceed();
		}

	}

	/**
	 * Serves all tests, each with a registry of its own, in which meters begin with zero.
	 */
	@Configuration(proxyBeanMethods = false)
	@Import(EmptyRegistry.class)
	static class UsualApplication extends ServerApplication {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Meters.class)
	@Import(EmptyRegistry.class)
	static class ClientApplication {

	}

	static class EmptyRegistry {

		@Bean
		@Primary
		CompositeMeterRegistry registry() {
			return new CompositeMeterRegistry();
		}

	}

}
