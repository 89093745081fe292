package io.rpcnet.internal.tls;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;

import io.rpcnet.internal.settings.PropertyChecks;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.tls.CertificateExpiry;
import io.rpcnet.tls.CertificateProperties;
import io.rpcnet.tls.RpcCertificates;

/**
 * Warns once a day of each certificate in use that expires soon, and ends connections
 * whose peers' certificates have expired.
 */
public final class ExpiryWatch implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(RpcCertificates.class);

	private static final Duration DAY = Duration.ofDays(1);

	/** Warnings begin in the last quarter of a certificate's lifetime at the earliest. */
	private static final int LATE = 4;

	/** Most applications have created their event listeners by then. */
	private static final Duration FIRST_LOOK = Duration.ofSeconds(5);

	private final CertificateProperties properties;

	private final InstantSource clock;

	private final Consumer<CertificateExpiry> publisher;

	private final BooleanSupplier listening;

	private final Map<ChainCertificate, Instant> warned = new HashMap<>();

	private volatile @Nullable Disposable looking;

	/**
	 * Create the watch, which does not check anything yet.
	 * @param properties say how long before its expiry to warn of a certificate, and how
	 * often to check
	 * @param publisher publishes each warning, and may block
	 * @param listening whether the application has registered its event listeners
	 */
	public ExpiryWatch(CertificateProperties properties, InstantSource clock, Consumer<CertificateExpiry> publisher,
			BooleanSupplier listening) {
		PropertyChecks.require(!properties.warnBefore().isNegative(), "rpcnet.certificates.warn-before",
				properties.warnBefore(),
				"It must be zero or longer. With zero, the warning is logged only once a certificate has expired.");
		PropertyChecks.positive(properties.checkInterval(), "rpcnet.certificates.check-interval");
		this.properties = properties;
		this.clock = clock;
		this.publisher = publisher;
		this.listening = listening;
	}

	/** Start to check the certificates, unless that has begun. */
	synchronized void follow(TlsContexts contexts) {
		if (this.looking == null) {
			long interval = this.properties.checkInterval().toNanos();
			this.looking = RpcScheduler.BACKGROUND.get().schedulePeriodically(() -> {
				look(contexts.certificates());
				contexts.checkPeers();
			}, Math.min(interval, FIRST_LOOK.toNanos()), interval, TimeUnit.NANOSECONDS);
		}
	}

	/**
	 * Publish the warnings that are due: one a day for each certificate, and one more
	 * when it has expired. Not thread-safe.
	 */
	void look(List<ChainCertificate> certificates) {
		Instant now = this.clock.instant();
		List<ChainCertificate> expiring = expiring(certificates);
		this.warned.keySet().retainAll(expiring);
		for (ChainCertificate certificate : expiring) {
			Instant last = this.warned.get(certificate);
			if (last == null || Duration.between(last, now).compareTo(DAY) >= 0 || hasExpired(certificate, last, now)) {
				this.warned.put(certificate, now);
				warn(certificate, now);
			}
		}
	}

	private static boolean hasExpired(ChainCertificate certificate, Instant since, Instant now) {
		return now.isAfter(certificate.notAfter()) && !since.isAfter(certificate.notAfter());
	}

	private void warn(ChainCertificate certificate, Instant now) {
		logger.warn("Renew the certificate '{}' of chain '{}' in SSL bundle '{}': it {} {}", certificate.displayName(),
				certificate.chain(), certificate.bundle(),
				now.isAfter(certificate.notAfter()) ? "expired at" : "expires at", certificate.notAfter());
		publish(new CertificateExpiry(certificate.bundle(), certificate.chain(), certificate.subject(),
				certificate.notAfter()));
	}

	// The next event for the certificate follows only after a day
	private void publish(CertificateExpiry event) {
		try {
			if (this.listening.getAsBoolean()) {
				this.publisher.accept(event);
			}
			else if (this.looking != null && !this.looking.isDisposed()) {
				RpcScheduler.BACKGROUND.get().schedule(() -> publish(event), 1, TimeUnit.SECONDS);
			}
		}
		catch (RuntimeException ex) {
			logger.warn("A listener for expiring certificates failed", ex);
		}
	}

	/**
	 * Return the certificates to warn of.
	 * @param certificates the certificates in use
	 * @return those that expire soon or have expired
	 */
	public List<ChainCertificate> expiring(List<ChainCertificate> certificates) {
		Instant now = this.clock.instant();
		// Development mode replaces its certificates itself
		return certificates.stream()
			.filter((certificate) -> !certificate.bundle().equals(TlsContexts.DEVELOPMENT_BUNDLE))
			.filter((certificate) -> isExpiring(certificate, now))
			.toList();
	}

	// Tools that renew certificates do so after two thirds of the lifetime, which may be
	// only hours
	private boolean isExpiring(ChainCertificate certificate, Instant now) {
		Duration left = Duration.between(now, certificate.notAfter());
		Duration life = Duration.between(certificate.notBefore(), certificate.notAfter());
		return left.compareTo(this.properties.warnBefore()) <= 0 && left.compareTo(life.dividedBy(LATE)) <= 0;
	}

	@Override
	public synchronized void close() {
		if (this.looking != null) {
			this.looking.dispose();
		}
	}

}
