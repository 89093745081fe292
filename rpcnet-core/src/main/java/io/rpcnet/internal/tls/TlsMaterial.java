package io.rpcnet.internal.tls;

import java.security.cert.X509Certificate;
import java.security.interfaces.EdECKey;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.util.Assert;

/**
 * The certificates and keys of an SSL bundle, opened once for all sides. Spring Boot
 * creates new managers at each call, and each time derives the key that decrypts the
 * private key.
 *
 * @param bundle the bundle
 * @param keys the certificate chains with their private keys
 * @param trust the trust manager of the bundle, without the additional checks
 * @param chains the chains that are in use
 * @param since when new connections began to use these chains
 * @param peers additional checks of peers whose CA is trusted
 */
record TlsMaterial(SslBundle bundle, KeyManagerFactory keys, X509TrustManager trust, List<KeyChain> chains,
		Instant since, PeerCheck peers) {

	static TlsMaterial of(SslBundle bundle) {
		KeyManagerFactory keys = bundle.getManagers().getKeyManagerFactory();
		X509TrustManager trust = first(bundle.getManagers().getTrustManagerFactory());
		List<KeyChain> chains = KeyChain.of(keys, bundle.getKey().getAlias());
		return new TlsMaterial(bundle, keys, trust, chains, Instant.now(), (chain) -> {
		});
	}

	// The JDK also uses only the first one
	private static X509TrustManager first(TrustManagerFactory trust) {
		return Arrays.stream(trust.getTrustManagers())
			.filter(X509TrustManager.class::isInstance)
			.map(X509TrustManager.class::cast)
			.findFirst()
			.orElseThrow(() -> new IllegalStateException("It has no X509TrustManager"));
	}

	/**
	 * Return a copy with an additional check, or null if the bundle has its own trust
	 * manager that is not an {@link X509ExtendedTrustManager}. The JDK compares host
	 * names for such a plain one, but not for one that wraps it.
	 */
	@Nullable TlsMaterial checking(PeerCheck check) {
		return (this.trust instanceof X509ExtendedTrustManager)
				? new TlsMaterial(this.bundle, this.keys, this.trust, this.chains, this.since, this.peers.and(check))
				: null;
	}

	/**
	 * Return the successor of an older version of the bundle. It keeps the older one's
	 * time if the chains are the same.
	 */
	TlsMaterial succeeding(TlsMaterial before) {
		return this.chains.equals(before.chains)
				? new TlsMaterial(this.bundle, this.keys, this.trust, this.chains, before.since, this.peers) : this;
	}

	/**
	 * Return a copy that rejects revoked certificates.
	 * @throws IllegalArgumentException if the bundle has its own trust manager, to which
	 * no check can be added
	 */
	TlsMaterial rejecting(RevokedCertificates revoked) {
		if (revoked.isEmpty()) {
			return this;
		}
		TlsMaterial rejecting = checking(revoked::check);
		Assert.notNull(rejecting,
				"'rpcnet.certificates.revoked' requires a trust manager that extends X509ExtendedTrustManager");
		return rejecting;
	}

	/**
	 * Return whether both have the same certificates and trust the same CAs.
	 */
	boolean holdsTheSameAs(TlsMaterial other) {
		return this.chains.equals(other.chains) && authorities(this.trust).equals(authorities(other.trust));
	}

	/**
	 * Return whether a certificate, of this node or of a trusted CA, has a key on an
	 * Edwards curve, such as Ed25519.
	 */
	boolean hasEdwardsKey() {
		Stream<X509Certificate> own = this.chains.stream().flatMap((chain) -> chain.certificates().stream());
		return Stream.concat(own, authorities(this.trust).stream())
			.anyMatch((each) -> each.getPublicKey() instanceof EdECKey);
	}

	// Trust managers of applications often return null, against their contract
	static Set<X509Certificate> authorities(X509TrustManager trust) {
		return Stream.ofNullable(trust.getAcceptedIssuers()).flatMap(Arrays::stream).collect(Collectors.toSet());
	}

}
