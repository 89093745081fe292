package io.rpcnet.behaviour.http;

import java.util.Date;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.springframework.boot.test.system.CapturedOutput;

import io.rpcnet.behaviour.HttpCaller.Response;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * How an HTTP client is authenticated, and what a handler learns about it.
 */
interface HttpCallerBehaviour extends HttpFixture {

	@Test
	default void methodWithoutRuleNeedsAToken() {
		String id = newId();
		Response response = cluster().http().post("behaviour.Vault/v1/look", withId(id));
		assertThat(response.status()).isEqualTo(401);
		assertThat(response.header("WWW-Authenticate")).isEqualTo("Bearer");
		assertThat(ledger().executions(id)).isEmpty();
	}

	@Test
	default void methodWithoutRuleNeedsAValidToken() {
		String expired = issuer().token((claims) -> claims.issueTime(new Date(0)).expirationTime(new Date(1000)));
		Response response = cluster().http()
			.post("behaviour.Vault/v1/look", withId(newId()), "Authorization", "Bearer " + expired);
		assertThat(response.status()).isEqualTo(401);
		assertThat(response.header("WWW-Authenticate")).isEqualTo("Bearer error=\"invalid_token\"");
		assertThat(response.body()).doesNotContain(expired);
	}

	@Test
	default void unauthenticatedCallerCannotTellWhichMethodsExist() {
		assertThat(Stream.of("behaviour.Vault/v1/missing", "behaviour.Vault/v2/look", "behaviour.Missing/v1/look"))
			.allSatisfy((path) -> assertThat(cluster().http().post(path, "{}").status()).isEqualTo(401));
	}

	@Test
	default void missingTokenIsAudited(CapturedOutput output) {
		// The audit trail omits rejections above ten a second
		await().untilAsserted(() -> {
			cluster().http().post("behaviour.Vault/v1/audited", "{}");
			assertThat(output)
				.containsPattern("io.rpcnet.audit.*Refused a call to 'behaviour.Vault.audited'.*127.0.0.1");
		});
	}

	@Test
	default void anonymousCallerHasNoIdentity() {
		assertThat(shop().inspect().block(SOON).caller()).isNull();
		assertThat(post("audit", withId(newId())).status()).isEqualTo(401);
	}

	@Test
	default void headersDoNotBecomeMetadata() {
		Response response = post("inspect", "{}", "X-Tenant", "acme", "Rpcnet-Request-Id", "chosen", "Rpcnet-Tags",
				"worker=other", "Baggage", "tenant=acme", "Cookie", "tenant=acme");
		assertThat(response.json().path("metadata")).hasToString("{}");
		assertThat(response.json().path("tags")).hasToString("{}");
		assertThat(response.body()).doesNotContain("chosen");
	}

}
