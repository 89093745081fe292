package io.rpcnet.internal.observability;

import java.util.function.BooleanSupplier;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cluster.Suspects;

/**
 * The meters that show whether members reach each other.
 *
 * @param partitioned returns whether this node is in the minority
 * @param suspects counts suspicions, or null if the membership does not count them
 */
public record MembershipMetrics(BooleanSupplier partitioned, @Nullable Suspects suspects) implements MeterBinder {

	@Override
	public void bindTo(MeterRegistry registry) {
		// Not strongly: some registries outlive their application
		Gauge.builder("cluster.partitioned", this, (metrics) -> metrics.partitioned.getAsBoolean() ? 1 : 0)
			.description("1 while a majority of the expected nodes is not visible from this node, otherwise 0")
			.register(registry);
		if (this.suspects != null) {
			FunctionCounter.builder("cluster.suspicions", this.suspects, Suspects::suspicions)
				.description("Times that a member was suspected of having failed, because it did not respond")
				.register(registry);
			FunctionCounter.builder("cluster.refutations", this.suspects, Suspects::refutations)
				.description("Times that a suspected member refuted the suspicion")
				.register(registry);
		}
	}

}
