package io.rpcnet;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpStatusCode;
import org.springframework.web.server.ResponseStatusException;

import io.rpcnet.client.RpcClient;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.service.RpcExceptionMapper;
import io.rpcnet.transport.RpcServer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for exceptions that have a status although the contract does not declare them.
 */
class UndeclaredFailureTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withGossip()
		.properties("rpcnet.client.timeout=60s", "rpcnet.client.wait-for-worker=60s");

	private static ConfigurableApplicationContext worker;

	private static ConfigurableApplicationContext director;

	private static ConfigurableApplicationContext external;

	@BeforeAll
	static void start() {
		worker = nodes.start(Application.class, (builder) -> builder.sources(StockService.class, Mapper.class));
		director = nodes.start(Application.class, NodesExtension.seed(worker), "--rpcnet.node.role=director",
				"--rpcnet.director.forward=shop.*");
		external = nodes.start(Application.class, "--rpcnet.client.data-mime-type=application/json",
				"--rpcnet.client.directors=" + director.getBean(RpcServer.class).advertisedAddress());
	}

	private static <T> T client(Class<T> contract, boolean forwarded) {
		return (forwarded ? external : director).getBean(RpcClientFactory.class).create(contract);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void uncheckedErrorIsABusinessError(boolean forwarded) {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> client(Stock.class, forwarded).undeclared("own"))
			.returns(true, RpcException::isBusinessError)
			.returns("shop/sold-out", RpcException::type)
			.returns(Map.of("left", 2), (ex) -> ex.details(Map.class));
	}

	@ParameterizedTest
	@ValueSource(strings = { "nested declared", "nested undeclared" })
	void errorOfANestedCallPassesOnlyIfDeclared(String how) {
		Stock stock = client(Stock.class, true);
		assertThatExceptionOfType(SoldOutException.class).isThrownBy(() -> stock.declared(how))
			.returns(2, SoldOutException::getLeft);
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> stock.undeclared(how))
			.returns(RpcStatus.INTERNAL, RpcException::status);
	}

	@ParameterizedTest
	@ValueSource(strings = { "none left", "418" })
	void mapperWins(String how) {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> client(Stock.class, false).undeclared(how))
			.returns("mapped", RpcException::type)
			.returns(true, RpcException::isRetryable)
			.returns(Duration.ofSeconds(3), RpcException::retryAfter)
			.returns(7, (ex) -> ex.details(Integer.class));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void responseStatusDoesNotCountAgainstTheNode(boolean forwarded) {
		double before = countedAgainstNodes();
		for (String code : List.of("401", "403", "429")) {
			assertThatExceptionOfType(RpcException.class)
				.isThrownBy(() -> client(Stock.class, forwarded).undeclared(code))
				.returns("rpcnet/http_" + code, RpcException::type);
		}
		assertThat(countedAgainstNodes()).isEqualTo(before);
		assertThat(worker.getBean(MeterRegistry.class).get("rpc.errors").counters())
			.extracting((counter) -> counter.getId().getTag("type"))
			.contains("too_many_requests")
			.doesNotContain("resource_exhausted");
	}

	private static double countedAgainstNodes() {
		return Stream.of("rpc.node.failures", "rpc.node.refusals")
			.flatMap((name) -> director.getBean(MeterRegistry.class).find(name).counters().stream())
			.mapToDouble(Counter::count)
			.sum();
	}

	@EnableAutoConfiguration
	static class Application {

	}

	@RpcError(type = "shop/sold-out")
	static class SoldOutException extends RuntimeException {

		private final int left;

		SoldOutException(int left) {
			super("Left: " + left, null, false, false);
			this.left = left;
		}

		int getLeft() {
			return this.left;
		}

	}

	@RpcContract(name = "shop.Stock")
	interface Stock {

		void declared(String how) throws SoldOutException;

		void undeclared(String how);

	}

	@RpcService
	static class StockService implements Stock {

		@RpcClient
		private Stock remote;

		@Override
		public void declared(String how) {
			undeclared(how);
		}

		@Override
		public void undeclared(String how) {
			switch (how) {
				case "own" -> throw new SoldOutException(2);
				case "none left" -> throw new SoldOutException(0);
				case "nested declared" -> this.remote.declared("own");
				case "nested undeclared" -> this.remote.undeclared("own");
				default -> throw new ResponseStatusException(HttpStatusCode.valueOf(Integer.parseInt(how)));
			}
		}

	}

	static class Mapper implements RpcExceptionMapper {

		@Override
		public RpcException map(Throwable failure) {
			return failure.getMessage().matches("Left: 0|418.*")
					? new RpcException(RpcStatus.NOT_FOUND, "Mapped").withDetails(7)
						.withType("mapped")
						.withRetryable(true)
						.withRetryAfter(Duration.ofSeconds(3))
					: null;
		}

	}

}
