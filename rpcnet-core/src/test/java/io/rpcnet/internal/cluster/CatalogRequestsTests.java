package io.rpcnet.internal.cluster;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.stream.Stream;

import io.rsocket.exceptions.CustomRSocketException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.Timeouts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link CatalogRequests}.
 */
class CatalogRequestsTests {

	private static final byte[] NAME = "\"shop.Stock\"".getBytes(StandardCharsets.UTF_8);

	private static final byte[] SERVICES = "{\"contracts\":[]}".getBytes(StandardCharsets.UTF_8);

	static Stream<RuntimeException> unimplemented() {
		return Stream.of(new RpcException(RpcStatus.UNIMPLEMENTED, "No such method"),
				new CustomRSocketException(RpcStatus.UNIMPLEMENTED.errorCode(), "No such method"));
	}

	@ParameterizedTest
	@MethodSource("unimplemented")
	void whenTheNodeLacksTheMethodThenRequestsAllServices(RuntimeException failure) {
		assertThat(failingWith(failure).contract(NAME, Timeouts.SOON).block()).isEqualTo(SERVICES);
		assertThat(failingWith(failure).methods().block()).isEqualTo(SERVICES);
	}

	@Test
	void whenAccessIsDeniedThenFails() {
		RpcException denied = new RpcException(RpcStatus.PERMISSION_DENIED, "Denied");
		assertThatExceptionOfType(RpcException.class).isThrownBy(failingWith(denied).methods()::block).isSameAs(denied);
	}

	@Test
	void whenTheNodeDoesNotRespondThenTimesOut() {
		Mono<byte[]> response = new CatalogRequests((route, data) -> Mono.never()).contract(NAME, Duration.ofMillis(1));
		assertThatExceptionOfType(RpcException.class).isThrownBy(response::block)
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.DEADLINE_EXCEEDED));
	}

	private static CatalogRequests failingWith(RuntimeException failure) {
		return new CatalogRequests(
				(route, data) -> route.equals("rpcnet.Catalog.services") ? Mono.just(SERVICES) : Mono.error(failure));
	}

}
