package io.rpcnet.internal.export;

import java.time.Duration;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.readiness.ClusterReadiness;

/**
 * Responds at once on the event loop, so a response shows that event loops are not
 * blocked.
 *
 * @param version the version of the application; null or blank when it has none
 * @param readiness returns the readiness rule, which is created after this service
 */
public record HealthService(@Nullable String version, Supplier<Duration> uptime,
		Supplier<ClusterReadiness> readiness) implements Health {

	@Override
	public Mono<Status> health() {
		String known = StringUtils.hasText(this.version) ? this.version : "unknown";
		return Mono.fromSupplier(() -> new Status(true, known, Math.max(0, this.uptime.get().toSeconds())));
	}

	@Override
	public Mono<Readiness> ready() {
		return Mono.fromSupplier(() -> {
			ClusterReadiness.Judgement now = this.readiness.get().judge();
			return new Readiness(now.ready(), now.workersAvailable(), now.clusterSize());
		});
	}

}
