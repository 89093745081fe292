package io.rpcnet.behaviour;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Sinks;

import io.rpcnet.RpcContext;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The results of calls, over any protocol.
 */
interface CallBehaviour extends Fixture {

	@Test
	default void valueArrivesUnchanged() {
		Shop.Order order = new Shop.Order(Long.MAX_VALUE, new BigDecimal("12345678901234567890.1234567890100"),
				LocalDate.of(2030, 2, 28), "\"Grüße\"\n😀", null);
		assertThat(shop().echo(order)).isEqualTo(order);
	}

	@Test
	default void severalArgumentsKeepTheirPositions() {
		assertThat(shop().repeat("tea", "+", 2)).isEqualTo("tea+tea");
		assertThat(shop().repeat("tea", null, 2)).isEqualTo("teatea");
	}

	@Test
	default void nullArrivesAsNull() {
		assertThat(shop().find()).isNull();
		assertThat(shop().echo(null)).isNull();
	}

	@Test
	default void voidMethodReturnsAfterItsExecution() {
		String id = newId();
		shop().restock(id);
		assertThat(ledger().executions(id)).hasSize(1);
	}

	@Test
	default void rawBytesArriveUnchanged() {
		assertThat(shop().reverse(new byte[] { 0, '"', -1 })).containsExactly(-1, '"', 0);
		assertThat(shop().reverse(new byte[0])).isEmpty();
	}

	@Test
	default void oneWayCallReturnsBeforeItsHandlerEnds() {
		String id = newId();
		Sinks.Empty<Void> release = Sinks.empty();
		ledger().holdUntil(id, release.asMono());
		cluster().client(Jobs.class).oneWay(id).block(SOON);
		ledger().awaitStart(id);
		release.tryEmitEmpty();
		await().until(() -> ledger().isFinished(id));
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 500 })
	default void streamHasAllItemsInOrder(int items) {
		assertThat(shop().count(items).collectList().block(SOON))
			.isEqualTo(IntStream.rangeClosed(1, items).boxed().toList());
	}

	@Test
	default void whenStreamIsCancelledThenHandlerIsCancelled() {
		String id = newEndlessId();
		Disposable stream = cluster().client(Jobs.class).stream(id).subscribe();
		ledger().awaitStart(id);
		stream.dispose();
		await().until(() -> ledger().isCancelled(id));
	}

	@Test
	default void interceptorChangesTheResult() {
		assertThat(shop().intercepted()).isEqualTo("handler and interceptor");
	}

	@Test
	default void handlerSeesTheDeadlineOfTheCaller() {
		RpcContext context = RpcContext.ofDeadlineAfter(Duration.ofMinutes(2));
		assertThat(shop().inspect().contextWrite(context::putInto).block(SOON).remaining())
			.isBetween(Duration.ofMinutes(1), Duration.ofMinutes(2));
		assertThat(shop().inspectStream().contextWrite(context::putInto).blockLast(SOON).remaining())
			.isBetween(Duration.ofMinutes(1), Duration.ofMinutes(2));
	}

	@Test
	default void defaultTimeoutAppliesExceptToStreams() {
		assertThat(shop().inspect().block(SOON).remaining()).isBetween(Duration.ofMinutes(4), Duration.ofMinutes(5));
		assertThat(shop().inspectStream().blockLast(SOON).remaining()).isNull();
	}

}
