package io.rpcnet.service;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.micrometer.core.instrument.MeterRegistry;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcError;
import io.rpcnet.RpcException;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.NodeAnswer;
import io.rpcnet.client.RpcBroadcast;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.internal.call.WrappedFailures;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Tests for {@link RpcError} and the details of errors, between two applications.
 */
@ExtendWith(OutputCaptureExtension.class)
class BusinessErrorTests {

	private static final BigDecimal PRICE = new BigDecimal("12345678901234567890.10");

	private static final AtomicInteger executions = new AtomicInteger();

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withFixedMembership();

	private static ConfigurableApplicationContext caller;

	private static Stock stock;

	/** The same contract without declared exceptions. */
	private static PlainStock plain;

	@BeforeAll
	static void start() {
		nodes.join("one", nodes.start(Worker.class), Map.of(), "errors.Stock");
		caller = nodes.start(Caller.class);
		stock = caller.getBean(RpcClientFactory.class).create(Stock.class);
		plain = caller.getBean(RpcClientFactory.class).create(PlainStock.class);
	}

	static Stream<Named<ThrowingCallable>> everyKindOfResult() {
		return Stream.of(Named.of("plain", () -> stock.take("tea")), Named.of("nested", () -> stock.nested("tea")),
				Named.of("future", () -> stock.future("tea").get()), Named.of("Mono", () -> stock.mono("tea").block()),
				Named.of("stream", () -> stock.stream("tea").blockLast()),
				Named.of("channel", () -> stock.channel(Flux.just("tea")).block()));
	}

	@ParameterizedTest
	@MethodSource("everyKindOfResult")
	void checkedExceptionArrivesAsItselfAndIsNotRetried(ThrowingCallable call) {
		executions.set(0);
		assertThat(WrappedFailures.unwrap(catchThrowable(call))).isInstanceOfSatisfying(OutOfStockException.class,
				(ex) -> assertThat(ex).hasMessage("No tea left.")
					.hasNoCause()
					.extracting("item", "price", "delivery")
					.containsExactly("tea", PRICE, List.of(LocalDate.of(2027, 1, 4))));
		assertThat(executions).hasValue(1);
	}

	@Test
	void blockingCallThrowsTheExceptionWithTheStackOfTheCallerAndTheRequestId() {
		assertThatExceptionOfType(OutOfStockException.class).isThrownBy(() -> stock.take("tea"))
			.withStackTraceContaining("blockingCallThrows")
			.withStackTraceContaining("(request id ");
	}

	@Test
	void typeSelectsTheMostSpecificDeclaredClass() {
		assertThatException().isThrownBy(() -> stock.fail("unknown")).isExactlyInstanceOf(UnknownItemException.class);
		assertThatException().isThrownBy(() -> stock.fail("retired")).isExactlyInstanceOf(RetiredItemException.class);
		assertThatException().isThrownBy(() -> stock.fail("subclass")).isExactlyInstanceOf(UnknownItemException.class);
	}

	@Test
	void callerThatDoesNotDeclareTheErrorReceivesItsTypeAndDetails() {
		RpcException failure = failure(() -> plain.take("tea"));
		assertThat(failure)
			.extracting(RpcException::status, RpcException::type, RpcException::isBusinessError,
					RpcException::isRetryable)
			.containsExactly(RpcStatus.INVALID_ARGUMENT, "shop/out-of-stock", true, false);
		assertThat(failure.details(Offer.class)).isEqualTo(new Offer("tea", PRICE));
		assertThat(failure(() -> plain.fail("unknown")).status()).isEqualTo(RpcStatus.NOT_FOUND);
	}

	@Test
	void errorFrameHasNoClassNameCauseOrStackTrace() {
		assertThat(failure(() -> plain.take("tea")).getCause().getMessage()).matches(
				Pattern.quote("{'status':'INVALID_ARGUMENT','message':'No tea left.','requestId':'".replace('\'', '"'))
						+ "\\w+"
						+ Pattern.quote(("','type':'shop/out-of-stock','retryable':false,'business':true,'details':"
								+ "{'delivery':['2027-01-04'],'item':'tea','price':12345678901234567890.10}}")
							.replace('\'', '"')));
	}

	@Test
	void undeclaredErrorArrivesAsAnRpcException() {
		assertThat(failure(() -> stock.fail("undeclared")).isBusinessError()).isTrue();
	}

	@Test
	void rpcExceptionWithTheTypeOfAnErrorStaysAnRpcException() {
		assertThat(failure(() -> stock.fail("details")).isBusinessError()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "details", "aborted", "nested" })
	void rpcExceptionCarriesDetails(String kind) {
		assertThat(failure(() -> stock.fail(kind)).details(Offer.class)).isEqualTo(new Offer("mate", PRICE));
	}

	@Test
	void detailsOfAnotherShapeAreReportedWithoutTheirContent() {
		RpcException failure = failure(() -> stock.fail("details"));
		assertThatIllegalArgumentException().isThrownBy(() -> failure.details(Integer.class))
			.withMessageContaining("not a valid Integer")
			.withMessageNotContaining("mate");
	}

	@Test
	void errorWhoseDetailsExceedTheLimitArrivesAsAnRpcExceptionWithoutThem(CapturedOutput output) {
		assertThatExceptionOfType(OutOfStockException.class).isThrownBy(() -> stock.take("é".repeat(8000)));
		RpcException failure = failure(() -> stock.take("é".repeat(8200)));
		assertThat(failure.type()).isEqualTo("shop/out-of-stock");
		assertThat(failure.details(Object.class)).isNull();
		assertThat(output).contains("is sent without its details").contains("the limit is 16384");
	}

	@Test
	void errorWhoseGetterThrowsArrivesWithoutDetails(CapturedOutput output) {
		RpcException failure = failure(() -> stock.fail("broken"));
		assertThat(failure.type()).isEqualTo("shop/broken");
		assertThat(failure.details(Object.class)).isNull();
		assertThat(output).contains("'shop/broken' of 'errors.Stock.fail' is sent without its details");
	}

	@Test
	void broadcastReportsTheErrorAsAnRpcException() {
		NodeAnswer<Void> answer = caller.getBean(RpcBroadcast.class)
			.call(Stock.class,
					(node) -> Mono.<Void>fromRunnable(() -> node.fail("unknown"))
						.subscribeOn(Schedulers.boundedElastic()))
			.blockLast(SOON);
		assertThat(answer.failure().type()).isEqualTo("shop/unknown-item");
	}

	@Test
	void oneWayCallThatFailsWithABusinessErrorIsNotReportedAsDropped(CapturedOutput output) {
		ConfigurableApplicationContext worker = nodes.start(Worker.class);
		String address = worker.getBean(RpcServer.class).advertisedAddress();
		nodes.start(Caller.class, "--rpcnet.client.contracts.[errors.Stock].addresses=" + address)
			.getBean(Stock.class)
			.report("tea");
		Awaitility.await()
			.until(() -> worker.getBean(MeterRegistry.class)
				.find("rpc.errors")
				.tag("method", "report")
				.counter() != null);
		// The call is reported after it is counted
		Awaitility.await()
			.untilAsserted(() -> assertThat(output).contains("The handler of a one-way call to 'errors.Stock.report'"));
		assertThat(output).doesNotContain("Dropped a one-way call");
	}

	@Test
	void checkedExceptionWithoutTheAnnotationGetsOneWarning(CapturedOutput output) {
		nodes.start(Worker.class).close();
		assertThat(output.getOut().lines().filter((line) -> line.contains("never receive the declared")).toList())
			.last()
			.asString()
			.contains("[errors.Stock.future, errors.Stock.take]", "java.io.IOException", "@RpcError");
		assertThat(output).doesNotContain("declared exception " + OutOfStockException.class.getName());
	}

	private static RpcException failure(ThrowingCallable call) {
		return catchThrowableOfType(RpcException.class, call);
	}

	@RpcError(type = "shop/out-of-stock")
	static class OutOfStockException extends Exception {

		private final String item;

		private final BigDecimal price;

		private final List<LocalDate> delivery;

		OutOfStockException(String item, BigDecimal price, List<LocalDate> delivery, Throwable cause) {
			super("No %s left.".formatted(item), cause);
			this.item = item;
			this.price = price;
			this.delivery = delivery;
		}

		String getItem() {
			return this.item;
		}

		BigDecimal getPrice() {
			return this.price;
		}

		List<LocalDate> getDelivery() {
			return this.delivery;
		}

	}

	@RpcError(type = "shop/unknown-item", status = RpcStatus.NOT_FOUND)
	static class UnknownItemException extends RuntimeException {

	}

	@RpcError(type = "shop/withdrawn-item", status = RpcStatus.NOT_FOUND)
	static class RetiredItemException extends UnknownItemException {

	}

	@RpcError(type = "shop/closed")
	static class ClosedException extends RuntimeException {

	}

	@RpcError(type = "shop/broken")
	static class BrokenException extends RuntimeException {

		String getItem() {
			throw new IllegalStateException("Not loaded");
		}

	}

	record Offer(String item, BigDecimal price) {

	}

	@RpcContract(name = "errors.Stock")
	interface Stock {

		@RpcMethod(idempotent = true)
		void take(String item) throws OutOfStockException, IOException;

		void nested(String item) throws OutOfStockException;

		CompletableFuture<Integer> future(String item) throws OutOfStockException, IOException;

		Mono<Integer> mono(String item) throws OutOfStockException;

		Flux<Integer> stream(String item) throws OutOfStockException;

		Mono<Integer> channel(Flux<String> items) throws OutOfStockException;

		@RpcMethod(oneway = true)
		void report(String item) throws ClosedException;

		void fail(String kind) throws UnknownItemException, RetiredItemException, BrokenException;

	}

	@RpcContract(name = "errors.Stock")
	interface PlainStock {

		void take(String item);

		void fail(String kind);

	}

	@RpcService
	static class StockService implements Stock {

		private static OutOfStockException outOfStock(String item) {
			executions.incrementAndGet();
			return new OutOfStockException(item, PRICE, List.of(LocalDate.of(2027, 1, 4)), new IOException("secret"));
		}

		@Override
		public void take(String item) throws OutOfStockException {
			throw outOfStock(item);
		}

		@Override
		public void nested(String item) throws OutOfStockException {
			stock.mono(item).block();
		}

		@Override
		public CompletableFuture<Integer> future(String item) {
			return CompletableFuture.<Integer>failedFuture(outOfStock(item)).thenApply(Math::abs);
		}

		@Override
		public Mono<Integer> mono(String item) throws OutOfStockException {
			throw outOfStock(item);
		}

		@Override
		public Flux<Integer> stream(String item) {
			return Flux.just(1).concatWith(Mono.error(outOfStock(item)));
		}

		@Override
		public Mono<Integer> channel(Flux<String> items) {
			return items.next().flatMap((item) -> Mono.error(outOfStock(item)));
		}

		@Override
		public void report(String item) {
			throw new ClosedException();
		}

		@Override
		public void fail(String kind) {
			Offer offer = new Offer("mate", PRICE);
			throw switch (kind) {
				case "unknown" -> new UnknownItemException();
				case "broken" -> new BrokenException();
				case "retired" -> new RetiredItemException();
				case "subclass" -> new UnknownItemException() {
				};
				case "details" ->
					new RpcException(RpcStatus.NOT_FOUND, "No tea.", "shop/unknown-item", false, null, null)
						.withDetails(offer);
				case "aborted" -> new RpcException(RpcStatus.ABORTED, "Gave up.").withDetails(offer);
				case "nested" -> failure(() -> stock.fail("details"));
				default -> new ClosedException();
			};
		}

	}

	@EnableAutoConfiguration
	@Import(StockService.class)
	static class Worker {

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Stock.class)
	static class Caller {

	}

}
