package io.rpcnet.lifecycle;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.CompositeByteBuf;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.core.RSocketConnector;
import io.rsocket.metadata.CompositeMetadataCodec;
import io.rsocket.metadata.TaggingMetadataCodec;
import io.rsocket.metadata.WellKnownMimeType;
import io.rsocket.transport.netty.client.TcpClientTransport;
import io.rsocket.util.DefaultPayload;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.ReactiveHealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestClient;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcException;
import io.rpcnet.internal.operations.lifecycle.ApplicationReadiness;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that a node that is not ready gets no calls by default, and that it reports why.
 */
@ExtendWith(OutputCaptureExtension.class)
class StrictReadinessTests {

	private static final String MODE = "'rpcnet.lifecycle.readiness-mode'";

	private static final String INCLUDE = "--management.endpoint.health.group.readiness.include=readinessState,";

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip()
		.properties("rpcnet.node.label=bank", "rpcnet.client.timeout=1m", "rpcnet.client.wait-for-worker=10ms");

	private final Disposable.Composite connections = Disposables.composite();

	@AfterEach
	void disconnect() {
		this.connections.dispose();
	}

	@Test
	void httpAndForeignCallsAreRejectedUntilTheRunnerHasReturned(CapturedOutput output) {
		ConfigurableApplicationContext bank = this.nodes.start(Names.Server.class, web().andThen(runner((node) -> {
			assertThat(post(node)).startsWith("503")
				.contains("a runner has not returned", MODE)
				.doesNotContain("'load'");
			assertThatException().isThrownBy(() -> callAsForeigner(node, "test.Names.name"))
				.withMessageContainingAll("\"executed\":false", "the runner 'load'", MODE);
			assertThatException()
				.isThrownBy(() -> connect(node).requestStream(request("test.Names.endless")).blockFirst(SOON))
				.withMessageContaining("\"executed\":false");
			assertThat(callAsForeigner(node, "rpcnet.Health.health")).contains("healthy");
			assertThat(output).containsPattern("Not ready: the runner 'load' .*" + MODE);
		})));
		assertThat(post(bank)).isEqualTo("200 \"bank\"");
		assertThat(callAsForeigner(bank, "test.Names.name")).contains("bank");
	}

	@Test
	@Tag("slow")
	void foreignOneWayCallIsDroppedAndLogged(CapturedOutput output) {
		ConfigurableApplicationContext bank = this.nodes.start(Names.Server.class);
		AvailabilityChangeEvent.publish(bank, ReadinessState.REFUSING_TRAFFIC);
		connect(bank).fireAndForget(request("test.Names.name")).block(SOON);
		await().untilAsserted(() -> assertThat(output).containsPattern("test.Names.name.*not ready.*REFUSING_TRAFFIC"));
	}

	@Test
	void runnerThatCallsAStartingNodeLearnsOfItsRunnerAndOfALaterState() {
		this.nodes.start(Names.Server.class, runner((bank) -> this.nodes.start(Names.Caller.class, runner((caller) -> {
			assertFails(caller, "On bank, the runner 'load'");
			AvailabilityChangeEvent.publish(bank, ReadinessState.REFUSING_TRAFFIC);
			assertFails(caller, "On bank, the application has published REFUSING_TRAFFIC");
		}), NodesExtension.seed(bank))));
	}

	@Test
	@Tag("slow")
	void directorTellsAForeignClientWhyItsWorkerIsNotReady() {
		ConfigurableApplicationContext director = this.nodes.start(Names.Caller.class, "--rpcnet.node.role=director",
				"--rpcnet.node.label=director", "--rpcnet.director.forward=test.*");
		this.nodes.start(Names.Server.class,
				runner((bank) -> await().untilAsserted(
						() -> assertThatException().isThrownBy(() -> callAsForeigner(director, "test.Names.name"))
							.withMessageContainingAll("UNAVAILABLE", "On bank, the runner 'load'", MODE))),
				NodesExtension.seed(director));
	}

	@Test
	void nodeFollowsItsHealthIndicatorFromTheStart() {
		AtomicReference<Status> status = new AtomicReference<>(Status.DOWN);
		ReactiveHealthIndicator cache = () -> Mono.just(Health.status(status.get()).build());
		ConfigurableApplicationContext bank = this.nodes.start(Names.Server.class,
				(builder) -> builder
					.initializers((context) -> context.getBeanFactory().registerSingleton("cache", cache)),
				INCLUDE + "cache");
		assertThatException().isThrownBy(() -> callAsForeigner(bank, "test.Names.name")).withMessageContaining(MODE);
		ConfigurableApplicationContext caller = this.nodes.start(Names.Caller.class, NodesExtension.seed(bank));
		assertFails(caller, "the health indicator 'cache' is DOWN");
		status.set(Status.UP);
		await().ignoreExceptions().until(caller.getBean(Names.class)::name, "bank"::equals);
	}

	@Test
	@Tag("slow")
	void indicatorThatFollowsTheReadinessStateRecoversAfterADrain() {
		ConfigurableApplicationContext bank = this.nodes
			.start(Names.Server.class,
					(builder) -> builder.initializers((context) -> context.getBeanFactory()
						.registerSingleton("mirror",
								(HealthIndicator) () -> Health.status((context.getBean(ApplicationAvailability.class)
									.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC) ? Status.UP : Status.DOWN)
									.build())),
					INCLUDE + "mirror");
		ApplicationReadiness readiness = bank.getBean(ApplicationReadiness.class);
		assertThat(readiness.isReady()).isTrue();
		bank.getBean(RpcDrain.class).drain();
		await().until(readiness::isRefusing);
		bank.getBean(RpcDrain.class).resume();
		await().until(readiness::isReady);
	}

	@Test
	@Tag("slow")
	void nodeThatRequiresAMissingContractGetsCalls() {
		ConfigurableApplicationContext bank = this.nodes.start(Names.Server.class, INCLUDE + "rpcnetCluster,ping",
				"--rpcnet.cluster.readiness.required-contracts=shop.Tax");
		assertThat(callAsForeigner(bank, "test.Names.name")).contains("bank");
	}

	@Test
	@Tag("slow")
	void closingWebApplicationAcceptsCallsUntilItDrains() {
		ConfigurableApplicationContext bank = this.nodes.start(Names.Server.class, web());
		CompletableFuture<String> response = new CompletableFuture<>();
		bank.addApplicationListener((event) -> {
			if (event instanceof ContextClosedEvent) {
				response.complete(post(bank) + ", ready: " + bank.getBean(ApplicationReadiness.class).isReady());
			}
		});
		bank.close();
		assertThat(response).isCompletedWithValue("200 \"bank\", ready: false");
	}

	@Test
	void contextWithoutSpringApplicationIsReady() {
		new ApplicationContextRunner().withUserConfiguration(Names.Server.class)
			.withPropertyValues("rpcnet.server.address=127.0.0.1", "rpcnet.server.port=0", "rpcnet.node.label=bank",
					"rpcnet.server.ssl.enabled=false", "rpcnet.cluster.enabled=false")
			.run((bank) -> {
				assertThat(bank.getBean(ApplicationReadiness.class).isReady()).isTrue();
				assertThat(callAsForeigner(bank, "test.Names.name")).contains("bank");
			});
	}

	@Test
	@Tag("slow")
	void lazyApplicationRejectsCallsOnlyUntilItIsReady() {
		ConfigurableApplicationContext bank = this.nodes.start(Names.Server.class,
				runner((node) -> assertThatException().isThrownBy(() -> callAsForeigner(node, "test.Names.name"))
					.withMessageContaining(MODE)),
				"--spring.main.lazy-initialization=true");
		assertThat(callAsForeigner(bank, "test.Names.name")).contains("bank");
	}

	private static Consumer<SpringApplicationBuilder> web() {
		return (builder) -> builder.web(WebApplicationType.SERVLET)
			.properties("server.address=127.0.0.1", "server.port=0", "rpcnet.http.contracts=test.Names",
					"rpcnet.http.anonymous=test.Names");
	}

	private static Consumer<SpringApplicationBuilder> runner(Consumer<ConfigurableApplicationContext> runner) {
		return (builder) -> builder.initializers((context) -> ((GenericApplicationContext) context).registerBean("load",
				ApplicationRunner.class, () -> (ignored) -> runner.accept(context)));
	}

	// Until the caller has connected, its calls fail for that reason
	private static void assertFails(ApplicationContext caller, String reason) {
		Names names = caller.getBean(Names.class);
		await().untilAsserted(() -> assertThatExceptionOfType(RpcException.class).isThrownBy(names::name)
			.withMessageContainingAll(reason, MODE));
	}

	private static String post(ApplicationContext node) {
		return RestClient.builder()
			.requestFactory(new JdkClientHttpRequestFactory())
			.build()
			.post()
			.uri("http://127.0.0.1:{port}/rpc/test.Names/v1/name",
					node.getEnvironment().getProperty("local.server.port"))
			.contentType(MediaType.APPLICATION_JSON)
			.body("{}")
			.exchange((request, response) -> response.getStatusCode().value() + " " + response.bodyTo(String.class));
	}

	private String callAsForeigner(ApplicationContext node, String route) {
		return connect(node).requestResponse(request(route)).map(Payload::getDataUtf8).block(SOON);
	}

	private RSocket connect(ApplicationContext node) {
		RSocket connection = RSocketConnector.create()
			.metadataMimeType("message/x.rsocket.composite-metadata.v0")
			.dataMimeType("application/json")
			.connect(TcpClientTransport.create(node.getBean(RpcServer.class).address()))
			.block(SOON);
		this.connections.add(connection);
		return connection;
	}

	private static Payload request(String route) {
		CompositeByteBuf metadata = ByteBufAllocator.DEFAULT.compositeBuffer();
		CompositeMetadataCodec.encodeAndAddMetadata(metadata, ByteBufAllocator.DEFAULT,
				WellKnownMimeType.MESSAGE_RSOCKET_ROUTING,
				TaggingMetadataCodec.createTaggingContent(ByteBufAllocator.DEFAULT, List.of(route)));
		byte[] bytes = ByteBufUtil.getBytes(metadata);
		metadata.release();
		return DefaultPayload.create(new byte[0], bytes);
	}

	private static ConditionFactory await() {
		return Awaitility.await().atMost(SOON);
	}

}
