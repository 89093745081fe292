package io.rpcnet.cli.connection;

import org.junit.jupiter.api.Test;

import io.rpcnet.cli.json.Json;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CallFailedException}.
 */
class CallFailedExceptionTests {

	// A handler's own call can time out long before the timeout of the CLI
	@Test
	void adviceForATimeoutOfANodeNamesBothCauses() {
		Json error = Json.EMPTY.with("status", "DEADLINE_EXCEEDED").with("message", "The call timed out.");
		assertThat(CallFailedException.of(error).text()).containsSubsequence("'rpcnet why'", "Increase --timeout");
	}

	// The denied caller may also be a service that the handler's own call identified
	@Test
	void adviceForADeniedCallNamesBothSourcesOfPermissions() {
		Json error = Json.EMPTY.with("status", "PERMISSION_DENIED").with("message", "Denied.");
		assertThat(CallFailedException.of(error).text()).containsSubsequence("--token", "without a token",
				"'rpcnet.security.identities'");
	}

}
