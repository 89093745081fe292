package io.rpcnet.internal.credentials;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import reactor.util.context.Context;

import io.rpcnet.CallerSnapshot;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the warning of {@link TokenRelay}.
 */
@ExtendWith(OutputCaptureExtension.class)
class TokenRelayWarningTests {

	@Test
	void whenTheApplicationCannotReadTokensOfRequestsThenNamesTheDependencyOnce(CapturedOutput output) {
		TokenRelay relay = new TokenRelay("rpcnet.client.token.relay", null, false, () -> "");
		relay.of(CallerSnapshot.ANONYMOUS, Context.empty());
		relay.of(CallerSnapshot.ANONYMOUS, Context.empty());
		assertThat(output).containsOnlyOnce("'rpcnet.client.token.relay' is set, but")
			.contains("spring-boot-starter-security-oauth2-resource-server");
	}

	@Test
	void whenTokensCanBeReadThenAnonymousCallsCauseNoWarning(CapturedOutput output) {
		new TokenRelay("rpcnet.client.token.relay", null, true, () -> "").of(CallerSnapshot.ANONYMOUS, Context.empty());
		assertThat(output).doesNotContain("is set, but");
	}

}
