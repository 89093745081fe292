package io.rpcnet.security;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.OctetSequenceKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for tokens that are not valid, with an issuer that serves its keys over HTTP.
 */
@Tag("slow")
class RejectedTokensTests {

	/** Whoever reads it says INVALID_ARGUMENT. */
	private static final String UNREADABLE = "{";

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.standalone();

	private static final AtomicInteger entered = new AtomicInteger();

	private static TestIssuer issuer;

	private static ConfigurableApplicationContext server;

	@BeforeAll
	static void start() {
		issuer = new TestIssuer();
		server = nodes.start(Application.class, issuer.settings());
	}

	@AfterAll
	static void stop() {
		issuer.close();
	}

	static Stream<Map.Entry<String, String>> tokens() throws JOSEException {
		Date past = Date.from(Instant.now().minusSeconds(600));
		Date future = Date.from(Instant.now().plusSeconds(600));
		Map<String, String> tokens = new TreeMap<>();
		tokens.put("garbage", "abc");
		tokens.put("three parts of garbage", "a.b.c");
		tokens.put("text of another kind", "\u0000\r\n{}");
		tokens.put("20 KB", "a".repeat(20 * 1024));
		tokens.put("expired", issuer.token((claims) -> claims.expirationTime(past)));
		tokens.put("not yet valid", issuer.token((claims) -> claims.notBeforeTime(future)));
		tokens.put("other audience", issuer.token((claims) -> claims.audience("bank")));
		tokens.put("no audience", issuer.token((claims) -> claims.audience((String) null)));
		tokens.put("other issuer", issuer.token((claims) -> claims.issuer("http://127.0.0.1:1")));
		tokens.put("other key of that id", issuer.token(TestIssuer.elliptic("first"), JWSAlgorithm.ES256, (claims) -> {
		}));
		tokens.put("key id that does not exist",
				issuer.token(TestIssuer.elliptic("none"), JWSAlgorithm.ES256, (claims) -> {
				}));
		tokens.put("unsigned", withHeader("{\"alg\":\"none\"}", ""));
		tokens.put("algorithm that does not fit the key", withHeader("{\"alg\":\"ES384\",\"kid\":\"first\"}", "abcd"));
		tokens.put("signed with the public key as a secret", signedWithPublicKey());
		return tokens.entrySet().stream();
	}

	private static String withHeader(String header, String signature) {
		String[] signed = issuer.token("work:do").split("\\.");
		return Base64.getUrlEncoder().withoutPadding().encodeToString(header.getBytes(StandardCharsets.UTF_8)) + "."
				+ signed[1] + "." + signature;
	}

	private static String signedWithPublicKey() throws JOSEException {
		ECKey key = issuer.key().toECKey();
		return issuer.token(new OctetSequenceKey.Builder(key.toECPublicKey().getEncoded()).keyID("first").build(),
				JWSAlgorithm.HS256, (claims) -> {
				});
	}

	@ParameterizedTest
	@MethodSource("tokens")
	void whenTheTokenProvesNothingThenNothingIsRead(Map.Entry<String, String> token) {
		int before = entered.get();
		try (RawCaller caller = RawCaller.connect(server, null)) {
			assertThat(caller.callAll("work.Work", token.getValue(), UNREADABLE)).containsOnly("UNAUTHENTICATED");
			caller.tell("work.Work.told", token.getValue(), "1");
			assertThat(caller.refusal("work.Work.one", token.getValue())).doesNotContain(token.getValue());
		}
		try (RawCaller caller = RawCaller.connect(server, token.getValue())) {
			assertThat(caller.callAll("work.Work", null, UNREADABLE)).containsOnly("UNAUTHENTICATED");
			caller.tell("work.Work.told", null, "1");
			// A bad token of the connection fails requests, not the connection
			assertThat(caller.callAll("work.Work", issuer.token("work:do"), "1")).containsOnly("1");
		}
		assertThat(entered.get()).isEqualTo(before + 3);
	}

	@Test
	void whenTheTokenIsLongerThanMetadataMayBeThenNothingIsRead() {
		String token = "a".repeat(64 * 1024);
		try (RawCaller caller = RawCaller.connect(server, null)) {
			assertThat(caller.callAll("work.Work", token, UNREADABLE)).containsOnly("RESOURCE_EXHAUSTED");
		}
		try (RawCaller caller = RawCaller.connect(server, token)) {
			assertThat(caller.callAll("work.Work", null, UNREADABLE)).containsOnly("RESOURCE_EXHAUSTED");
		}
	}

	@Test
	void whenThereIsNoTokenThenTheCallerIsTold() {
		try (RawCaller caller = RawCaller.connect(server, null)) {
			assertThat(caller.callAll("work.Work", null, UNREADABLE)).containsOnly("UNAUTHENTICATED");
			assertThat(caller.refusal("work.Work.one", null)).isEqualTo(
					"'work.Work.one' requires authentication: send a bearer token with the request or, over RSocket, in SETUP.");
		}
	}

	@Test
	void whenThePermissionIsMissingThenTheCallerIsToldWhichAndWhoTheyAre() {
		try (RawCaller caller = RawCaller.connect(server, issuer.token("work:watch"))) {
			assertThat(caller.callAll("work.Work", null, UNREADABLE)).containsOnly("PERMISSION_DENIED");
			assertThat(caller.refusal("work.Work.one", null))
				.isEqualTo("'work.Work.one' requires the permission 'work:do', which 'alice' does not have.");
		}
	}

	@Test
	void whenTheRequestHasATokenThenItAloneCounts() {
		try (RawCaller caller = RawCaller.connect(server, issuer.token("work:do"))) {
			assertThat(caller.callAll("work.Work", null, "1")).containsOnly("1");
			assertThat(caller.call("work.Work.one", issuer.token("work:watch"), "1")).isEqualTo("PERMISSION_DENIED");
			assertThat(caller.call("work.Work.one", "", "1")).isEqualTo("UNAUTHENTICATED");
		}
	}

	@Test
	void whenManyTokensNameUnknownKeysThenTheIssuerIsSpared() {
		int before = issuer.requests();
		try (RawCaller caller = RawCaller.connect(server, null)) {
			for (int i = 0; i < 50; i++) {
				String subject = "mallory-" + i;
				String token = issuer.token(TestIssuer.elliptic("unknown-" + i), JWSAlgorithm.ES256,
						(claims) -> claims.subject(subject));
				assertThat(caller.call("work.Work.one", token, "1")).isEqualTo("UNAUTHENTICATED");
			}
		}
		assertThat(issuer.requests() - before).isLessThanOrEqualTo(2);
	}

	@RpcContract(name = "work.Work")
	@RequiresPermission("work:do")
	interface Work {

		Mono<Integer> one(int value);

		Flux<Integer> many(int value);

		Flux<Integer> channel(Flux<Integer> values);

		@RpcMethod(oneway = true)
		void told(int value);

	}

	@RpcService
	static class WorkService implements Work {

		@Override
		public Mono<Integer> one(int value) {
			entered.incrementAndGet();
			return Mono.just(value);
		}

		@Override
		public Flux<Integer> many(int value) {
			entered.incrementAndGet();
			return Flux.fromIterable(List.of(value));
		}

		@Override
		public Flux<Integer> channel(Flux<Integer> values) {
			entered.incrementAndGet();
			return values;
		}

		@Override
		public void told(int value) {
			entered.incrementAndGet();
		}

	}

	@EnableAutoConfiguration
	@Import(WorkService.class)
	static class Application {

	}

}
