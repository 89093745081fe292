package io.rpcnet.internal.security;

import org.junit.jupiter.api.Test;

import io.rpcnet.TestProperties;
import io.rpcnet.security.SecurityProperties;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the permissions of callers whose names come from a director.
 */
class ForwardedNamesTests {

	private final CertificateCallers callers = CertificateCallers.of(
			TestProperties.bind(SecurityProperties.class, "rpcnet.security.identities[owner.example.com]=vault:open"),
			null);

	@Test
	void onlyAlternativeNamesOfTheRightKindPermit() {
		assertThat(this.callers.of("owner.example.com\nDNS:owner.example.com").has("vault:open")).isTrue();
		assertThat(this.callers.of("DNS:owner.example.com\nURI:DNS:owner.example.com").has("vault:open")).isFalse();
		assertThat(this.callers.of("").principal()).isNull();
	}

}
