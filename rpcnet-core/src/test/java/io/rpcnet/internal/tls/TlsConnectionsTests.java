package io.rpcnet.internal.tls;

import java.security.cert.X509Certificate;
import java.util.List;

import javax.net.ssl.X509TrustManager;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link TlsConnections}.
 */
class TlsConnectionsTests {

	@Test
	void trustManagerMayNameNoAuthorities() {
		X509TrustManager trusting = new Trusting();
		TlsConnections connections = new TlsConnections(() -> trusting, new RejectionNotifier(List::of));
		assertThatNoException().isThrownBy(() -> connections.rememberAuthorities(trusting));
	}

	/**
	 * Returns null, as many trust managers of applications do.
	 */
	private static final class Trusting implements X509TrustManager {

		@Override
		public void checkClientTrusted(X509Certificate[] chain, String authentication) {
		}

		@Override
		public void checkServerTrusted(X509Certificate[] chain, String authentication) {
		}

		@Override
		public X509Certificate[] getAcceptedIssuers() {
			return null;
		}

	}

}
