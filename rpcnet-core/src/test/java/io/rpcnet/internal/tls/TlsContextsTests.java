package io.rpcnet.internal.tls;

import io.netty.handler.ssl.ClientAuth;
import org.junit.jupiter.api.Test;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;

import io.rpcnet.TestCertificates;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link TlsContexts}.
 */
class TlsContextsTests {

	private final TestCertificates authority = new TestCertificates();

	@Test
	void bundleIsOpenedOnceForAllSidesUntilItIsUpdated() {
		DefaultSslBundleRegistry bundles = new DefaultSslBundleRegistry("test", this.authority.bundle("server"));
		TlsContexts contexts = TestTls.contexts(bundles, "test", false);
		contexts.openAhead();
		TlsMaterial opened = contexts.open("test");
		contexts.get("The listener", "rpcnet.server.ssl", null, ClientAuth.REQUIRE);
		assertThat(contexts.open("test")).isSameAs(opened);
		bundles.updateBundle("test", this.authority.bundle("server"));
		assertThat(contexts.open("test")).isNotSameAs(opened);
	}

}
