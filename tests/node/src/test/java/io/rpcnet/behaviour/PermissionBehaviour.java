package io.rpcnet.behaviour;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken;
import reactor.util.context.Context;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Authentication and authorization, over any protocol. The certificate of the director
 * has all permissions.
 */
interface PermissionBehaviour extends Fixture {

	@Test
	default void callerWithPermissionIsKnownToTheHandler() {
		Context alice = withToken(issuer().token("vault:open"));
		assertThat(vault().open(newId()).contextWrite(alice).block(SOON)).isEqualTo("alice");
		assertThat(vault().watch(newId()).contextWrite(alice).blockLast(SOON)).isEqualTo("alice");
		assertThat(vault().look(newId()).contextWrite(alice).block(SOON)).isEqualTo("alice");
	}

	@Test
	default void handlerDoesNotRunOnTheThreadThatVerifiedANewToken() {
		Context newcomer = withToken(issuer().token((claims) -> claims.subject(newId())));
		assertThat(shop().inspect().contextWrite(newcomer).block(SOON).thread()).doesNotContain("rpcnet-tokens");
		newcomer = withToken(issuer().token((claims) -> claims.subject(newId())));
		assertThat(vault().thread().contextWrite(newcomer).block(SOON)).doesNotContain("rpcnet-tokens");
	}

	@Test
	default void oneWayCallWithPermissionIsExecuted() {
		String id = newId();
		vault().lock(id).contextWrite(withToken(issuer().token("vault:open"))).block(SOON);
		ledger().awaitStart(id);
	}

	@Test
	default void callerWithoutPermissionIsDenied() {
		assertRejected(withToken(issuer().token("shop:audit")), RpcStatus.PERMISSION_DENIED);
	}

	@Test
	default void oneWayCallWithoutPermissionIsNotExecuted(CapturedOutput output) {
		String id = newId();
		String token = issuer().token((claims) -> claims.subject("locksmith"));
		// The audit trail omits rejections above ten a second
		await().untilAsserted(() -> {
			vault().lock(id).contextWrite(withToken(token)).onErrorComplete(RpcException.class).block(SOON);
			assertThat(output).containsPattern("Refused.*behaviour.Vault.lock.*locksmith");
		});
		assertThat(ledger().executions(id)).isEmpty();
	}

	@Test
	default void invalidTokenIsRejected() {
		assertRejected(withToken("not-a-token"), RpcStatus.UNAUTHENTICATED);
		assertRejected(
				withToken(issuer().token((claims) -> claims.audience("other").claim("permissions", "vault:open"))),
				RpcStatus.UNAUTHENTICATED);
	}

	@Test
	default void invalidTokenIsRejectedByAnOpenMethod() {
		assertThat(failureOfReactive(shop().inspect().contextWrite(withToken("not-a-token"))).status())
			.isEqualTo(RpcStatus.UNAUTHENTICATED);
	}

	// An RSocket caller without a token still has its certificate
	@Test
	default void callerWithoutTokenGetsNoPermissionsFromAnyNode() {
		String id = newId();
		assertRejected(Context.empty(), RpcStatus.UNAUTHENTICATED, RpcStatus.PERMISSION_DENIED);
		assertThat(failureOfReactive(shop().audit(id)).status()).isIn(RpcStatus.UNAUTHENTICATED,
				RpcStatus.PERMISSION_DENIED);
		assertThat(ledger().executions(id)).isEmpty();
	}

	@Test
	default void ruleOfAnonymousContractUsesTheToken() {
		assertThat(shop().audit(newId()).contextWrite(withToken(issuer().token("shop:audit"))).block(SOON))
			.isEqualTo("alice");
		assertThat(failureOfReactive(shop().audit(newId()).contextWrite(withToken(issuer().token()))).status())
			.isEqualTo(RpcStatus.PERMISSION_DENIED);
	}

	private void assertRejected(Context caller, RpcStatus... expected) {
		String id = newId();
		assertThat(failureOfReactive(vault().open(id).contextWrite(caller)).status()).isIn(List.of(expected));
		assertThat(failureOfReactive(vault().watch(id).contextWrite(caller)).status()).isIn(List.of(expected));
		assertThat(ledger().executions(id)).isEmpty();
	}

	private Vault vault() {
		return cluster().client(Vault.class);
	}

	static Context withToken(String token) {
		Jwt unverified = Jwt.withTokenValue(token).header("alg", "none").subject("unverified").build();
		return ReactiveSecurityContextHolder.withAuthentication(new JwtAuthenticationToken(unverified));
	}

}
