package io.rpcnet.internal.call;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.UndeclaredThrowableException;
import java.security.PrivilegedActionException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

import jakarta.servlet.ServletException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.cache.Cache;
import org.springframework.core.retry.RetryException;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link WrappedFailures}.
 */
class WrappedFailuresTests {

	private static final RpcException FAILURE = new RpcException(RpcStatus.NOT_FOUND, "No tea", new Exception());

	@ParameterizedTest
	@MethodSource
	void wrappersAreRemoved(Throwable wrapper) {
		assertThat(WrappedFailures.unwrap(wrapper)).isSameAs(FAILURE);
		assertThat(WrappedFailures.unwrap(Exceptions.propagate(new ExecutionException(wrapper)))).isSameAs(FAILURE);
	}

	static Stream<Throwable> wrappersAreRemoved() {
		return Stream.of(new CompletionException(FAILURE), new ExecutionException(FAILURE),
				new UndeclaredThrowableException(FAILURE), new InvocationTargetException(FAILURE),
				new PrivilegedActionException(FAILURE), new RetryException("Exhausted", FAILURE),
				new Cache.ValueRetrievalException("tea", null, FAILURE), new ServletException(FAILURE),
				Exceptions.retryExhausted("Exhausted", FAILURE), Exceptions.bubble(FAILURE));
	}

	@Test
	void combinedFailuresAreUnwrappedIfTheyHaveOneStatus() {
		RpcException missing = new RpcException(RpcStatus.NOT_FOUND, "No tea");
		Mono<String> failed = Mono.error(missing);
		Mono<String> alike = Mono.error(new RpcException(RpcStatus.NOT_FOUND, "No coffee"));
		Mono<String> other = Mono.error(new RpcException(RpcStatus.UNAVAILABLE, "No shop"));
		assertThat(unwrapped(Mono.zipDelayError(failed, alike))).isSameAs(missing);
		assertThat(unwrapped(Mono.firstWithValue(failed, alike))).isSameAs(missing);
		assertThat(unwrapped(Mono.fromCallable(() -> Mono.zipDelayError(failed, alike).block()))).isSameAs(missing);
		assertThat(unwrapped(Mono.zipDelayError(failed, other))).isNotInstanceOf(RpcException.class);
	}

	private static Throwable unwrapped(Mono<?> call) {
		return WrappedFailures.unwrap(call.materialize().block().getThrowable());
	}

	@Test
	void exceptionOfTheApplicationIsNoWrapper() {
		Exception own = new IllegalStateException("The catalog is incomplete", FAILURE);
		assertThat(WrappedFailures.unwrap(new ExecutionException(own))).isSameAs(own);
	}

	@Test
	void wrapperWithoutCauseStays() {
		Exception empty = new ExecutionException("Failed", null);
		assertThat(WrappedFailures.unwrap(empty)).isSameAs(empty);
	}

	@Test
	void cycleOfCausesEnds() {
		ServletException first = new ServletException();
		first.initCause(new ExecutionException(first));
		assertThat(WrappedFailures.unwrap(first)).isIn(first, first.getCause());
	}

}
