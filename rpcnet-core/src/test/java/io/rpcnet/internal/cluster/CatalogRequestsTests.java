package io.rpcnet.internal.cluster;

import java.nio.charset.StandardCharsets;
import java.time.Duration;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link CatalogRequests}.
 */
class CatalogRequestsTests {

	private static final byte[] NAME = "\"shop.Stock\"".getBytes(StandardCharsets.UTF_8);

	@ParameterizedTest
	@EnumSource(names = { "PERMISSION_DENIED", "UNIMPLEMENTED" })
	void whenTheNodeRejectsTheRequestThenFails(RpcStatus status) {
		RpcException failure = new RpcException(status, "Rejected");
		CatalogRequests requests = new CatalogRequests(
				(route, data) -> route.equals("rpcnet.Catalog.methods") ? Mono.error(failure) : Mono.empty());
		assertThatExceptionOfType(RpcException.class).isThrownBy(requests.methods()::block).isSameAs(failure);
	}

	@Test
	void whenTheNodeDoesNotRespondThenTimesOut() {
		Mono<byte[]> response = new CatalogRequests((route, data) -> Mono.never()).contract(NAME, Duration.ofMillis(1));
		assertThatExceptionOfType(RpcException.class).isThrownBy(response::block)
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.DEADLINE_EXCEEDED));
	}

}
