package io.rpcnet.internal.export;

import java.time.Duration;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.readiness.ClusterReadiness;

/**
 * Responds at once on the event loop, so a response shows that event loops are not
 * blocked.
 */
public final class HealthService implements Health {

	private static final String UNKNOWN = "unknown";

	private final String version;

	private final Supplier<Duration> uptime;

	private final Supplier<ClusterReadiness> readiness;

	/**
	 * Create the service.
	 * @param version the version of the application; null or blank when it has none
	 * @param readiness returns the readiness rule, which is created after this service
	 */
	public HealthService(@Nullable String version, Supplier<Duration> uptime, Supplier<ClusterReadiness> readiness) {
		this.version = (version != null && !version.isBlank()) ? version : UNKNOWN;
		this.uptime = uptime;
		this.readiness = readiness;
	}

	@Override
	public Mono<Status> health() {
		return Mono.fromSupplier(() -> new Status(true, this.version, Math.max(0, this.uptime.get().toSeconds())));
	}

	@Override
	public Mono<Readiness> ready() {
		return Mono.fromSupplier(() -> {
			ClusterReadiness.Judgement now = this.readiness.get().judge();
			return new Readiness(now.ready(), now.workersAvailable(), now.clusterSize());
		});
	}

}
