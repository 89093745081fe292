package io.rpcnet.behaviour;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Calls to methods that are declared not to block, over any protocol.
 */
interface NonBlockingBehaviour extends Fixture {

	@Test
	default void nonBlockingHandlerNeedsNoHandlerThread() {
		assertThat(prices().thread()).isNotEmpty().doesNotStartWith("rpcnet-handler");
	}

	@Test
	default void nonBlockingHandlerReturnsOptional() {
		assertThat(prices().find("tea")).isEqualTo(3);
		assertThat(prices().find("gold")).isNull();
	}

	@Test
	default void nonBlockingHandlerWithoutResultIsExecuted() {
		String id = newId();
		prices().update(id);
		assertThat(ledger().executions(id)).hasSize(1);
		String oneWay = newId();
		prices().touch(oneWay);
		ledger().awaitStart(oneWay);
	}

	@Test
	default void nonBlockingHandlerIsValidatedAndIntercepted() {
		assertThat(prices().total(2)).isEqualTo(6 + ShopService.Interceptor.FEE);
		assertThat(failureOf(() -> prices().total(0)).status()).isEqualTo(RpcStatus.INVALID_ARGUMENT);
	}

	@Test
	default void businessErrorOfNonBlockingHandlerArrives() {
		String id = newId();
		ledger().holdUntil(id, Mono.error(new JobRejectedException(id)));
		assertThatExceptionOfType(JobRejectedException.class).isThrownBy(() -> prices().reject(id));
		assertThatExceptionOfType(JobRejectedException.class).isThrownBy(() -> prices().quote(id).block(SOON));
	}

	@Test
	default void nonBlockingHandlerSeesItsCallAndCaller() {
		Prices.Seen seen = prices().inspect()
			.contextWrite(PermissionBehaviour.withToken(issuer().token("shop:audit")))
			.contextWrite(RpcContext.ofDeadlineAfter(Duration.ofMinutes(2))::putInto)
			.block(SOON);
		assertThat(seen.loggedId()).isNotEmpty().isEqualTo(seen.requestId());
		assertThat(seen.remaining()).isBetween(Duration.ofMinutes(1), Duration.ofMinutes(2));
		assertThat(seen.caller()).isEqualTo("alice");
	}

	@Test
	default void nonBlockingHandlerNeedsItsPermission() {
		Mono<Prices.Seen> call = prices().inspect().contextWrite(PermissionBehaviour.withToken(issuer().token()));
		assertThat(failureOfReactive(call).status()).isEqualTo(RpcStatus.PERMISSION_DENIED);
	}

	@Test
	default void futureOfNonBlockingHandlerCountsForItsLimit() {
		String first = newId();
		Sinks.Empty<Void> release = Sinks.empty();
		ledger().holdUntil(first, release.asMono());
		CompletableFuture<String> held = prices().quote(first).toFuture();
		ledger().awaitStart(first);
		RpcException failure = failureOfReactive(prices().quote(newId()));
		release.tryEmitEmpty();
		assertThat(failure.status()).isEqualTo(RpcStatus.RESOURCE_EXHAUSTED);
		assertThat(held).succeedsWithin(SOON).isEqualTo(first);
	}

	private Prices prices() {
		return cluster().client(Prices.class);
	}

}
