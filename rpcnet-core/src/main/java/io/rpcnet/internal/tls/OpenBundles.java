package io.rpcnet.internal.tls;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

import org.springframework.boot.ssl.SslBundle;

/**
 * The SSL bundles that are in use. Each is opened once for all sides, and again after an
 * update. Thread-safe.
 */
final class OpenBundles {

	private final Map<String, TlsMaterial> materials = new ConcurrentHashMap<>();

	private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

	private final BundleFiles files;

	private final Supplier<RevokedCertificates> revoked;

	/**
	 * Create the collection, which is empty.
	 * @param revoked returns the certificates that all bundles reject; first called when
	 * a bundle is opened
	 */
	OpenBundles(BundleFiles files, Supplier<RevokedCertificates> revoked) {
		this.files = files;
		this.revoked = revoked;
	}

	/**
	 * Add a listener that runs whenever {@link #certificates()} have changed, on the
	 * thread that changed them. It must not block.
	 */
	void addListener(Runnable listener) {
		this.listeners.add(listener);
	}

	/** Return an open bundle, as it was opened last. */
	TlsMaterial get(String name) {
		return Objects.requireNonNull(this.materials.get(name), name);
	}

	/**
	 * Open a bundle, unless the same one is open.
	 */
	TlsMaterial open(String name, SslBundle bundle) {
		TlsMaterial before = this.materials.get(name);
		TlsMaterial material = this.materials.compute(name,
				(key, known) -> (known != null && known.bundle() == bundle) ? known : read(name, bundle));
		if (material != before) {
			this.listeners.forEach(Runnable::run);
		}
		return material;
	}

	/**
	 * Replace a bundle.
	 */
	void put(String name, TlsMaterial material) {
		this.materials.put(name, material);
		this.listeners.forEach(Runnable::run);
	}

	/**
	 * Read an updated bundle, which is not used yet. An expired certificate is an error
	 * here, and only a warning at startup: now there is an older one that still works.
	 * @throws IllegalArgumentException if a certificate has expired
	 */
	TlsMaterial readUpdate(String name, SslBundle bundle) {
		TlsMaterial material = read(name, bundle);
		for (ChainCertificate certificate : ChainCertificate.of(name, material)) {
			if (Instant.now().isAfter(certificate.notAfter())) {
				throw new IllegalArgumentException("The certificate '%s' expired at %s"
					.formatted(certificate.displayName(), certificate.notAfter()));
			}
		}
		return material;
	}

	private TlsMaterial read(String name, SslBundle bundle) {
		TlsMaterial material = TlsMaterial.of(bundle);
		this.files.requireAllCertificates(name);
		material.chains().forEach((chain) -> chain.warnOfDates(name, Instant.now()));
		return material.rejecting(this.revoked.get());
	}

	/**
	 * Return this node's certificate of each chain, sorted by bundle and chain.
	 */
	List<ChainCertificate> certificates() {
		return this.materials.entrySet()
			.stream()
			.flatMap((entry) -> ChainCertificate.of(entry.getKey(), entry.getValue()).stream())
			.sorted(Comparator.comparing(ChainCertificate::bundle).thenComparing(ChainCertificate::chain))
			.toList();
	}

}
