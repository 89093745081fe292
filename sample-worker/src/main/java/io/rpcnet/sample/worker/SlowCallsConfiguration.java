package io.rpcnet.sample.worker;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import io.rpcnet.service.RpcServerInterceptor;

/**
 * Simulates a slow worker for benchmarks and tests. {@code sample.slow-share} is the
 * fraction of {@link WordCount} calls, from 0 to 1, that are delayed by 200 ms.
 */
@Configuration(proxyBeanMethods = false)
class SlowCallsConfiguration {

	private static final Duration DELAY = Duration.ofMillis(200);

	// Returns null instead of using @ConditionalOnProperty, because ahead-of-time
	// processing evaluates conditions at build time and the property is set at startup
	@Bean
	@Nullable RpcServerInterceptor slowCallsInterceptor(@Value("${sample.slow-share:0}") double share) {
		if (share <= 0) {
			return null;
		}
		return (call, chain) -> {
			boolean slow = call.method().getDeclaringClass() == WordCount.class
					&& ThreadLocalRandom.current().nextDouble() < share;
			// Interceptors run on the event loop, so use a timer instead of sleeping
			return slow ? chain.proceed().delaySubscription(DELAY) : chain.proceed();
		};
	}

}
