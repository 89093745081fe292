package io.rpcnet.internal.security;

import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Test;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.GrantedAuthority;

import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.Voucher;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the vouchers of a {@link VerifiedCaller}.
 */
class VerifiedCallerTests {

	private static VerifiedCaller vouchedFor(String name) {
		Caller verified = new VerifiedCaller(new TestingAuthenticationToken(name, "", "SCOPE_read"),
				Set.of("SCOPE_read", "read"), BearerToken.of("secret"), null);
		return VerifiedCaller.of(Voucher.decode(verified.voucher()));
	}

	@Test
	void permissionsDoNotBecomeAuthorities() {
		VerifiedCaller alice = vouchedFor("alice");
		assertThat(alice.permissions()).containsOnly("SCOPE_read", "read");
		assertThat(alice.principal().getAuthorities()).map(GrantedAuthority::getAuthority).containsOnly("SCOPE_read");
	}

	@Test
	void nameThatContainsTheTokenIsNotSent() {
		assertThat(vouchedFor("Bearer secret").principal().getName()).isEmpty();
	}

	@Test
	void voucherIsNotPassedOn() {
		assertThat(vouchedFor("alice").voucher()).isNull();
	}

	@Test
	void voucherCannotGrantAllPermissions() {
		assertThat(VerifiedCaller.of(new Voucher("alice", List.of("*"), List.of("*"), null, null)).has("read"))
			.isFalse();
	}

}
