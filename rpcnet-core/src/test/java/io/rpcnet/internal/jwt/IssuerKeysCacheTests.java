package io.rpcnet.internal.jwt;

import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import org.springframework.cache.Cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link IssuerKeysCache}.
 */
class IssuerKeysCacheTests {

	private final IssuerKeysCache cache = new IssuerKeysCache();

	private final AtomicInteger requests = new AtomicInteger();

	@Test
	void whenTheIssuerIsAwayThenNotEveryTokenAsksIt() {
		Callable<String> away = () -> {
			this.requests.incrementAndGet();
			throw new IllegalStateException("away");
		};
		for (int i = 0; i < 3; i++) {
			assertThatExceptionOfType(Cache.ValueRetrievalException.class)
				.isThrownBy(() -> this.cache.get("keys", away));
		}
		assertThat(this.requests).hasValue(1);
	}

	@Test
	void whenSeveralKeysAreUnknownThenTheIssuerIsAskedOnceMore() {
		for (int i = 0; i < 3; i++) {
			assertThat(this.cache.get("keys", this.requests::incrementAndGet)).isPositive();
			this.cache.invalidate();
		}
		assertThat(this.requests).hasValue(2);
	}

}
