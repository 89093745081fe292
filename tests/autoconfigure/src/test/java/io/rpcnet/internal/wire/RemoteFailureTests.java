package io.rpcnet.internal.wire;

import java.util.List;
import java.util.Map;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.client.FixedMembership;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.cluster.Node;
import io.rpcnet.internal.cli.session.NodeMessages;
import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.diagnosis.RecentCalls;
import io.rpcnet.internal.diagnosis.RecentReport;
import io.rpcnet.lifecycle.RpcDrain;
import io.rpcnet.service.RpcServerInterceptor;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests that real nodes name their limits in {@link RemoteFailure}, and send the texts of
 * {@link NodeMessages}.
 */
class RemoteFailureTests {

	private static final String CONTRACT = "texts.Desk";

	private static final String CONTRACT_LIMIT = "rpcnet.server.handlers.contracts[texts.Desk].max-concurrent-requests";

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withFixedMembership();

	private ConfigurableApplicationContext worker;

	private Desk desk;

	@ParameterizedTest
	@ValueSource(strings = { "rpcnet.server.max-requests-per-connection", "rpcnet.server.max-concurrent-requests",
			CONTRACT_LIMIT })
	void bothSidesIdentifyTheLimit(String property) {
		start(Worker.class, "--" + property + "=1");
		assertThat(LimitException.find(rejection())).isEqualTo(property);
		assertThat(recordedLimits()).contains(property);
	}

	@Test
	void whenInterceptorRewordsARejectionThenBothSidesStillIdentifyTheLimit() {
		start(RewordingWorker.class, "--" + CONTRACT_LIMIT + "=1");
		assertThat(rejection()).hasMessage("Busy").extracting(LimitException::find).isEqualTo(CONTRACT_LIMIT);
		assertThat(recordedLimits()).containsOnly(CONTRACT_LIMIT);
	}

	@Test
	void memberWithoutAFailedConnectionIsRecognizedAsConnecting() {
		Reachability reachability = start(Worker.class).getBean(Reachability.class);
		this.desk.ping();
		Node connected = this.nodes.membership().nodes().all().get(0);
		Node unseen = FixedMembership.node("unseen", connected.rpcAddress(), Map.of(), CONTRACT);
		assertThat(reachability.obstacle(unseen)).containsPattern(NodeMessages.CONNECTING);
		this.worker.getBean(RpcDrain.class).drain();
		Awaitility.await()
			.atMost(SOON)
			.untilAsserted(() -> assertThat(reachability.obstacle(connected)).contains("draining")
				.containsPattern(NodeMessages.CONNECTING));
	}

	@Test
	void streamThatADrainEndsIsAFailureOnNeitherSide() {
		RecentCalls sent = start(Worker.class, "--rpcnet.lifecycle.stream-drain-timeout=1ms")
			.getBean(RecentCalls.class);
		RecentCalls received = this.worker.getBean(RecentCalls.class);
		assertThat(catchThrowable(() -> this.desk.watch()
			.doOnNext((first) -> this.worker.getBean(RpcDrain.class).drain())
			.blockLast(SOON))).hasMessageContaining("stream-drain-timeout");
		for (RecentCalls side : List.of(sent, received)) {
			Awaitility.await().atMost(SOON).until(() -> !side.report(false).methods().isEmpty());
			assertThat(side.report(false).methods()).allMatch((calls) -> calls.failures() == 0);
		}
	}

	private ConfigurableApplicationContext start(Class<?> application, String... arguments) {
		this.worker = this.nodes.start(application, arguments);
		this.nodes.join("worker", this.worker, Map.of(), CONTRACT);
		ConfigurableApplicationContext caller = this.nodes.start(Caller.class);
		this.desk = caller.getBean(RpcClientFactory.class).create(Desk.class);
		return caller;
	}

	// The second call begins while the first one is in flight
	private Throwable rejection() {
		return catchThrowable(() -> Mono.when(this.desk.occupy(), this.desk.occupy()).block(SOON));
	}

	private List<String> recordedLimits() {
		return this.worker.getBean(RecentCalls.class)
			.report(false)
			.failures()
			.stream()
			.map(RecentReport.Failure::subject)
			.toList();
	}

	@RpcContract(name = CONTRACT)
	public interface Desk {

		void ping();

		Mono<Integer> occupy();

		Flux<Integer> watch();

	}

	@RpcService
	static class DeskService implements Desk {

		@Override
		public void ping() {
		}

		@Override
		public Mono<Integer> occupy() {
			return Mono.never();
		}

		@Override
		public Flux<Integer> watch() {
			return Flux.just(1).concatWith(Mono.never());
		}

	}

	@EnableAutoConfiguration
	@Import(DeskService.class)
	static class Worker {

	}

	static class RewordingWorker extends Worker {

		@Bean
		RpcServerInterceptor rewording() {
			return (call, chain) -> chain.proceed()
				.onErrorMap(RpcException.class, (ex) -> new RpcException(ex.status(), "Busy", ex));
		}

	}

	@EnableAutoConfiguration
	@Import(Reachability.class)
	static class Caller {

	}

}
