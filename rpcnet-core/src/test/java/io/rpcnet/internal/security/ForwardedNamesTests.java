package io.rpcnet.internal.security;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import io.rpcnet.security.SecurityProperties;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the permissions of callers whose names come from a director.
 */
class ForwardedNamesTests {

	private final CertificateCallers callers = CertificateCallers
		.of(new SecurityProperties(null, true, Map.of("owner.example.com", List.of("vault:open")), Map.of()), null);

	@Test
	void onlyAlternativeNamesOfTheRightKindPermit() {
		assertThat(this.callers.of("owner.example.com\nDNS:owner.example.com").has("vault:open")).isTrue();
		assertThat(this.callers.of("DNS:owner.example.com\nURI:DNS:owner.example.com").has("vault:open")).isFalse();
		assertThat(this.callers.of("").principal()).isNull();
	}

}
