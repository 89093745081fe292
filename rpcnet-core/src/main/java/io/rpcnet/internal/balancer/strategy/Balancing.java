package io.rpcnet.internal.balancer.strategy;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

import io.rpcnet.client.RpcClientProperties;
import io.rpcnet.internal.net.EventLoops;

/**
 * How calls are spread over the nodes that can take them.
 *
 * @param strategy what is compared
 * @param slowStart how long it takes a new node to get its full weight, in nanoseconds
 * @param zone the zone whose nodes are preferred, or null for none
 * @param clock gives the time in nanoseconds, like {@code System.nanoTime()}
 * @param random gives the source of random numbers of the current thread
 */
public record Balancing(RpcClientProperties.LoadBalancing.Strategy strategy, long slowStart, @Nullable String zone,
		LongSupplier clock, Supplier<? extends RandomGenerator> random) {

	/** Without slow start and zones. */
	public static final Balancing PLAIN = of(RpcClientProperties.LoadBalancing.Strategy.P2C, Duration.ZERO, null);

	public static Balancing of(RpcClientProperties.LoadBalancing.Strategy strategy, Duration slowStart,
			@Nullable String zone) {
		return new Balancing(strategy, slowStart.toNanos(), zone, EventLoops::arrival, ThreadLocalRandom::current);
	}

	boolean isByCost() {
		return this.strategy == RpcClientProperties.LoadBalancing.Strategy.P2C;
	}

}
