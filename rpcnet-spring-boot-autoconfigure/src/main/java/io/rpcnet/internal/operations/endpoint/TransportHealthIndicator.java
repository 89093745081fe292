package io.rpcnet.internal.operations.endpoint;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ObjectUtils;

import io.rpcnet.internal.lifecycle.AbstractLifecycle;
import io.rpcnet.internal.net.EventLoopCheck;
import io.rpcnet.internal.operations.view.CertificateReport;
import io.rpcnet.internal.tls.ChainCertificate;
import io.rpcnet.transport.RpcServer;

/**
 * Reports whether the RPC listener accepts connections, whether its event loops respond,
 * and until when its certificates are valid. Certificates and the cluster never make it
 * DOWN, because a restart of the process would repair neither.
 * <p>
 * Stays UP while the application stops. The listener stops before the web server has
 * responded to its last requests, and a failed probe would cut these off.
 */
public final class TransportHealthIndicator extends AbstractLifecycle implements HealthIndicator, SmartLifecycle {

	/** Less than the second that Kubernetes waits for a probe by default. */
	private static final Duration LOOP_LIMIT = Duration.ofMillis(800);

	private final RpcServer server;

	private final Supplier<Map<String, Executor>> loops;

	private final CertificateReport certificates;

	private final InstantSource clock;

	private final EventLoopCheck check = new EventLoopCheck(LOOP_LIMIT);

	/**
	 * Create the indicator.
	 * @param server the listener
	 * @param loops returns the running event loops by name
	 * @param certificates describes the certificates in use
	 * @param clock the clock for the expiry of certificates
	 */
	public TransportHealthIndicator(RpcServer server, Supplier<Map<String, Executor>> loops,
			CertificateReport certificates, InstantSource clock) {
		this.server = server;
		this.loops = loops;
		this.certificates = certificates;

		this.clock = clock;
	}

	@Override
	public int getPhase() {
		// Stops before the listener does
		return RpcServer.PHASE + 1;
	}

	@Override
	public Health health() {
		Health.Builder health = Health.up();
		addListener(health);
		addLoops(health);
		addCertificates(health);
		return health.build();
	}

	private void addListener(Health.Builder health) {
		try {
			health.withDetail("listener", String.valueOf(this.server.advertisedAddress()))
				.withDetail("connections", this.server.connections());
		}
		catch (IllegalStateException ex) {
			health.withDetail("listener", String.valueOf(ex.getMessage()));
			if (isRunning()) {
				health.down();
			}
		}
	}

	private void addLoops(Health.Builder health) {
		Map<String, Executor> running = this.loops.get();
		List<String> stuck = this.check.stuck(running);
		health.withDetail("eventLoops", running.size());
		if (!stuck.isEmpty()) {
			health.down()
				.withDetail("stuckEventLoops", stuck)
				.withDetail("reason",
						"An event loop has not run a task within %d ms: look for blocking calls in reactive handlers and interceptors"
							.formatted(LOOP_LIMIT.toMillis()));
		}
	}

	private void addCertificates(Health.Builder health) {
		Map<String, String> expiry = new TreeMap<>();
		Instant now = this.clock.instant();
		List<ChainCertificate> used = this.certificates.used().get();
		used.forEach((certificate) -> expiry.put(name(certificate),
				(now.isAfter(certificate.notAfter()) ? "expired on " : "valid until ") + certificate.notAfter()));
		addIfAny(health, "certificates", expiry);
		addIfAny(health, "expiringCertificates",
				this.certificates.expiring().stream().map(TransportHealthIndicator::name).toList());
		addIfAny(health, "expiredCertificates",
				used.stream()
					.filter((certificate) -> now.isAfter(certificate.notAfter()))
					.map(TransportHealthIndicator::name)
					.toList());
		Map<String, String> rejected = new TreeMap<>();
		this.certificates.rejected()
			.forEach((update) -> rejected.put(update.bundle(), update.time() + ": " + update.problem()));
		addIfAny(health, "refusedCertificates", rejected);
	}

	static void addIfAny(Health.Builder health, String name, Object details) {
		if (!ObjectUtils.isEmpty(details)) {
			health.withDetail(name, details);
		}
	}

	private static String name(ChainCertificate certificate) {
		return certificate.bundle() + "/" + certificate.chain();
	}

}
