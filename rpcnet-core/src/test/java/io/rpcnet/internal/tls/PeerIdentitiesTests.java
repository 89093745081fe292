package io.rpcnet.internal.tls;

import java.security.cert.X509Certificate;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.diagnostics.FailureAnalyzedException;

import io.rpcnet.TestCertificates;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link PeerIdentities}.
 */
class PeerIdentitiesTests {

	private static final String KEY = "rpcnet.cluster.ssl.peer-identities";

	private static final TestCertificates authority = new TestCertificates();

	@ParameterizedTest
	@CsvSource({ "*.shop.example.com, a.shop.example.com", "A.Shop.example.com, a.shop.Example.COM",
			"a.*.example.com, a.shop.example.com", "localhost, localhost",
			"spiffe://example.com/shop/*, spiffe://example.com/shop/a", "spiffe://Example.com, spiffe://example.com",
			"spiffe://example.com/*/shop, spiffe://example.com/ns/shop" })
	void certificateWithTheNameIsExpected(String expected, String name) {
		PeerIdentities identities = new PeerIdentities(KEY, List.of("other", expected));
		assertThatCode(() -> identities.check(certificate("first.example.com", name))).doesNotThrowAnyException();
	}

	@ParameterizedTest
	@CsvSource({ "*.shop.example.com, shop.example.com", "*.shop.example.com, a.b.shop.example.com",
			"*.shop.example.com, a.shop.example.com.evil.org", "localhost, localhost.example.com",
			"a.example.com, aXexample.com", "spiffe://example.com/shop/*, spiffe://example.com/shop/a/b",
			"spiffe://example.com/shop/*, spiffe://example.com/Shop/a",
			"spiffe://example.com/shop/*, spiffe://example.org/shop/a" })
	void certificateWithAnotherNameIsNot(String expected, String name) {
		PeerIdentities identities = new PeerIdentities(KEY, List.of(expected));
		assertThatExceptionOfType(UnexpectedPeerException.class).isThrownBy(() -> identities.check(certificate(name)))
			.withMessageContainingAll(name, "'" + KEY + "'", "[" + expected + "]");
	}

	@Test
	void whenACertificateHasManyNamesThenTheMessageStaysShort() {
		PeerIdentities identities = new PeerIdentities(KEY, List.of("localhost"));
		X509Certificate certificate = certificate("a".repeat(60) + ".example.com", "b".repeat(60) + ".example.com",
				"c".repeat(60) + ".example.com", "d".repeat(60) + ".example.com", "e".repeat(60) + ".example.com");
		assertThatExceptionOfType(UnexpectedPeerException.class).isThrownBy(() -> identities.check(certificate))
			.withMessageContaining("(truncated)");
	}

	@ParameterizedTest
	@ValueSource(strings = { "10.0.0.1", "a..b", "worker-*.example.com", "DNS:localhost", "https://example.com",
			"spiffe://example.com/", "spiffe://example.com/../a", "spiffe://*/shop", "*.example.com:7946" })
	void whenNoCertificateCanHaveANameThenTheStartEnds(String name) {
		assertThatExceptionOfType(FailureAnalyzedException.class)
			.isThrownBy(() -> new PeerIdentities(KEY, List.of(name)))
			.withMessageContainingAll("'" + name + "'", "'" + KEY + "'");
	}

	private static X509Certificate certificate(String... names) {
		return authority.named(names).getCertificate();
	}

}
