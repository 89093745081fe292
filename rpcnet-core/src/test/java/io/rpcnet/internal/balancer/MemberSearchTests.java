package io.rpcnet.internal.balancer;

import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link MemberSearch}.
 */
class MemberSearchTests {

	@Test
	void lookupThatDoesNotEndDelaysNoFurtherLookup() {
		AtomicInteger lookups = new AtomicInteger();
		new MemberSearch(() -> Mono.<Void>never().doFirst(lookups::incrementAndGet), () -> lookups.get() < 2).request();
		await().untilAsserted(() -> assertThat(lookups).hasValue(2));
	}

}
