package io.rpcnet.internal.credentials;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.Principal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.concurrent.DelegatingSecurityContextExecutorService;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.jose.jws.SignatureAlgorithm;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.security.web.FilterChainProxy;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.TestCertificates;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.security.TestIssuer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests that a call carries the token of the call or request being handled, and no other.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TokenRelayTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final TestIssuer issuer = new TestIssuer();

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withFixedMembership()
		.properties("rpcnet.security.default-rule=permit");

	private String[] tls;

	private Names names;

	private int port;

	@BeforeAll
	void start() {
		this.tls = Stream.of(new TestCertificates().write(this.nodes.newDirectory(), "node"))
			.map("--"::concat)
			.toArray(String[]::new);
		this.nodes.join("server", start(ServerApplication.class), Map.of(), "relay.Names");
		ConfigurableApplicationContext gateway = start(GatewayApplication.class, "--rpcnet.client.token.relay=true",
				"--spring.main.web-application-type=servlet", "--server.port=0", "--server.address=127.0.0.1");
		this.nodes.join("gateway", gateway, Map.of(), "relay.Middle");
		this.names = gateway.getBean(Names.class);
		this.port = gateway.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
	}

	private ConfigurableApplicationContext start(Class<?> application, String... arguments) {
		return this.nodes.start(application, Stream
			.of(this.tls, issuer.settings(), arguments,
					new String[] { "--rpcnet.server.ssl.enabled=true", "--rpcnet.server.ssl.bundle=node",
							"--rpcnet.client.wait-for-worker=1m", "--rpcnet.security.identities[*]=names:read" })
			.flatMap(Stream::of)
			.toArray(String[]::new));
	}

	@AfterAll
	void stop() {
		issuer.close();
	}

	private static String token(String subject) {
		return issuer.token((claims) -> claims.subject(subject));
	}

	/** The user that Spring Security creates for an opaque token. */
	private static Authentication user(String subject) {
		return new TestingAuthenticationToken(subject,
				new OAuth2AccessToken(OAuth2AccessToken.TokenType.BEARER, token(subject), null, null));
	}

	@ParameterizedTest
	@ValueSource(strings = { "blocking", "reactive", "other-thread" })
	void userOfAnHttpRequestIsTheCaller(String style) throws Exception {
		HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:%d/%s".formatted(this.port, style)))
			.header("Authorization", "Bearer " + token("ada"))
			.build();
		assertThat(HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body()).isEqualTo("ada");
	}

	@Test
	void userOfAReactiveRequestIsTheCallerOfEachCall() {
		// The second call is made on the thread that completes the first
		Mono<List<String>> calls = this.names.who()
			.flatMap((first) -> this.names.who().map((next) -> List.of(first, next)));
		SecurityContext ofSession = new SecurityContextImpl(user("eve"));
		assertThat(calls.contextWrite(ReactiveSecurityContextHolder.withAuthentication(user("ada"))).block(MINUTE))
			.containsExactly("ada", "ada");
		assertThat(calls
			.contextWrite(ReactiveSecurityContextHolder
				.withSecurityContext(Mono.delay(Duration.ofMillis(1)).thenReturn(ofSession)))
			.block(MINUTE)).containsExactly("eve", "eve");
	}

	@Test
	void contextThatIsPropagatedFromAThreadCounts() {
		assertThat(this.names.who()
			.contextWrite(
					(context) -> context.put(SecurityContext.class.getName(), new SecurityContextImpl(user("ada"))))
			.block(MINUTE)).isEqualTo("ada");
	}

	@Test
	void withoutAUserNobodyCalls() {
		assertThat(this.names.who().block(MINUTE)).isEqualTo("nobody");
		assertThat(this.names.who()
			.contextWrite(
					ReactiveSecurityContextHolder.withAuthentication(new TestingAuthenticationToken("ada", "password")))
			.block(MINUTE)).isEqualTo("nobody");
	}

	@Test
	void handlerOfACallRelaysItsCallerAlone() {
		ConfigurableApplicationContext caller = start(CallerApplication.class,
				"--rpcnet.client.token.value=" + token("shop"));
		assertThat(caller.getBean(Middle.class).askWithLeftover()).isEqualTo("shop");
		ConfigurableApplicationContext nobody = start(CallerApplication.class);
		assertThat(nobody.getBean(Middle.class).askWithLeftover()).isEqualTo("nobody");
	}

	@Test
	void callAsTheApplicationHasItsOwnTokenAndNoOtherCallDoes() {
		Names own = start(CallerApplication.class, "--rpcnet.client.token.relay=true",
				"--rpcnet.client.token.value=" + token("shop"))
			.getBean(RpcClientFactory.class)
			.create(Names.class);
		Context ada = ReactiveSecurityContextHolder.withAuthentication(user("ada"));
		assertThat(own.who().contextWrite(RpcContext.asApplication()::putInto).contextWrite(ada).block(MINUTE))
			.isEqualTo("shop");
		assertThat(own.who().contextWrite(ada).block(MINUTE)).isEqualTo("ada");
		assertThat(own.who().block(MINUTE)).isEqualTo("nobody");
	}

	@Test
	void applicationWithoutItsOwnTokenCallsWithItsCertificate() {
		ConfigurableApplicationContext caller = start(CallerApplication.class,
				"--rpcnet.client.token.value=" + token("shop"));
		assertThat(caller.getBean(Middle.class).askAsApplicationThenAsCaller()).isEqualTo("localhost shop");
	}

	@Test
	void filterOfSpringSecurityOwnsItsThread() {
		CompletableFuture<String> request = new CompletableFuture<>();
		CompletableFuture<String> seen = request.thenApply((ignored) -> inFilterChain(() -> {
			SecurityContextHolder.setContext(new SecurityContextImpl(user("ada")));
			return this.names.who().block(MINUTE);
		}));
		request.complete("");
		assertThat(seen).isCompletedWithValue("ada");
	}

	private static String inFilterChain(Supplier<String> code) {
		AtomicReference<String> result = new AtomicReference<>();
		assertThatNoException()
			.isThrownBy(() -> new FilterChainProxy(List.of()).doFilter(new MockHttpServletRequest("GET", "/"),
					new MockHttpServletResponse(), (request, response) -> result.set(code.get())));
		return result.get();
	}

	@RpcContract(name = "relay.Names")
	interface Names {

		Mono<String> who();

	}

	@RpcContract(name = "relay.Middle")
	interface Middle {

		String askWithLeftover();

		String askAsApplicationThenAsCaller();

	}

	@EnableAutoConfiguration
	@Import(NamedCaller.class)
	static class ServerApplication {

	}

	@RpcService
	static class NamedCaller implements Names {

		@Override
		public Mono<String> who() {
			return Mono.deferContextual((context) -> Mono.just(name(RpcContext.from(context).principal())));
		}

		private static String name(@Nullable Principal caller) {
			return (caller != null) ? caller.getName() : "nobody";
		}

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Middle.class)
	static class CallerApplication {

	}

	@EnableAutoConfiguration
	@EnableWebSecurity
	@ImportRpcClients(types = Names.class)
	@Import({ Page.class, MiddleService.class })
	static class GatewayApplication {

		@Bean
		SecurityFilterChain filters(HttpSecurity http) {
			JwtDecoder decoder = NimbusJwtDecoder.withJwkSetUri(issuer.address() + "/keys")
				.jwsAlgorithm(SignatureAlgorithm.ES256)
				.build();
			return http.authorizeHttpRequests((requests) -> requests.anyRequest().authenticated())
				.oauth2ResourceServer((server) -> server.jwt((tokens) -> tokens.decoder(decoder)))
				.build();
		}

		@Bean(destroyMethod = "shutdown")
		ExecutorService threads() {
			return new DelegatingSecurityContextExecutorService(Executors.newCachedThreadPool());
		}

	}

	@RestController
	static class Page {

		private final Names names;

		private final ExecutorService threads;

		Page(Names names, ExecutorService threads) {
			this.names = names;
			this.threads = threads;
		}

		@GetMapping("/blocking")
		String blocking() {
			return this.names.who().block(MINUTE);
		}

		@GetMapping("/reactive")
		Mono<String> reactive() {
			return this.names.who();
		}

		@GetMapping("/other-thread")
		String onAnotherThread() throws Exception {
			Callable<String> call = this::blocking;
			return this.threads.submit(call).get();
		}

	}

	@RpcService
	static class MiddleService implements Middle {

		private final Names names;

		MiddleService(Names names) {
			this.names = names;
		}

		@Override
		@SuppressWarnings("try")
		public String askAsApplicationThenAsCaller() {
			String first;
			try (RpcContext.Scope scope = RpcContext.asApplication().makeCurrent()) {
				first = this.names.who().block(MINUTE);
			}
			return first + " " + this.names.who().block(MINUTE);
		}

		@Override
		public String askWithLeftover() {
			SecurityContextHolder.setContext(new SecurityContextImpl(user("mallory")));
			try {
				return this.names.who().block(MINUTE);
			}
			finally {
				SecurityContextHolder.clearContext();
			}
		}

	}

}
