package io.rpcnet.internal.security;

import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

import io.rpcnet.internal.wire.BearerToken;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link AccessRule}.
 */
class AccessRuleTests {

	private static final String TOKEN = "abc.def.ghi";

	private final AccessRule rule = AccessRule.ofPermission("stock:read");

	@Test
	void rejectionNamesTheCaller() {
		assertThat(refusal("till\n"))
			.isEqualTo("'Stock.count' requires the permission 'stock:read', which 'till\\n' does not have.");
	}

	@ParameterizedTest
	@NullAndEmptySource
	@ValueSource(strings = { TOKEN, "User[token=" + TOKEN + "]" })
	void rejectionShowsNoTokenInPlaceOfAName(@Nullable String name) {
		assertThat(refusal(name)).endsWith("which the caller does not have.");
	}

	private @Nullable String refusal(@Nullable String name) {
		CallerAuthentication principal = new CallerAuthentication(name, TOKEN, List.of());
		return this.rule.rejection(new VerifiedCaller(principal, Set.of(), BearerToken.of(TOKEN), null), "Stock.count")
			.getMessage();
	}

}
