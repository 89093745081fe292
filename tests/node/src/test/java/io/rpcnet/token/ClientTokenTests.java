package io.rpcnet.token;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Principal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Date;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

import org.assertj.core.util.Throwables;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.security.oauth2.client.endpoint.OAuth2AccessTokenResponseClient;
import org.springframework.security.oauth2.client.endpoint.OAuth2ClientCredentialsGrantRequest;
import org.springframework.security.oauth2.client.endpoint.ReactiveOAuth2AccessTokenResponseClient;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.oauth2.client.registration.InMemoryClientRegistrationRepository;
import org.springframework.security.oauth2.client.registration.InMemoryReactiveClientRegistrationRepository;
import org.springframework.security.oauth2.client.registration.ReactiveClientRegistrationRepository;
import org.springframework.security.oauth2.core.AuthorizationGrantType;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.endpoint.OAuth2AccessTokenResponse;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.util.StringUtils;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.SaturatedPools;
import io.rpcnet.TestCertificates;
import io.rpcnet.client.FixedMembership;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.security.TestIssuer;
import io.rpcnet.transport.RpcServer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for the tokens that calls carry.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
class ClientTokenTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private final TestIssuer issuer = new TestIssuer();

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withFixedMembership();

	private final TestCertificates certificates = new TestCertificates();

	private final Deque<ConfigurableApplicationContext> clients = new ArrayDeque<>();

	@TempDir
	private Path folder;

	private ConfigurableApplicationContext server;

	@BeforeAll
	void startServer(@TempDir Path directory) {
		this.server = start(ServerApplication.class, directory,
				StringUtils.addStringToArray(this.issuer.settings(), "--rpcnet.security.identities[*]=names:read"));
		this.nodes.join("server", this.server, Map.of(), "token.Names", "token.Others");
	}

	@AfterEach
	void stopClients() {
		this.clients.forEach(ConfigurableApplicationContext::close);
		this.clients.clear();
		FixedMembership members = this.nodes.membership();
		members.nodes().all().stream().filter((node) -> !node.label().equals("server")).forEach(members::leave);
	}

	@AfterAll
	void stop() {
		this.issuer.close();
	}

	private ConfigurableApplicationContext start(Class<?> application, String... arguments) {
		ConfigurableApplicationContext client = start(application, this.folder, arguments);
		this.clients.push(client);
		return client;
	}

	private ConfigurableApplicationContext start(Class<?> application, Path directory, String... arguments) {
		List<String> all = new ArrayList<>(
				List.of("--rpcnet.server.ssl.enabled=true", "--rpcnet.server.ssl.bundle=node",
						"--rpcnet.security.default-rule=permit", "--rpcnet.client.timeout=1m"));
		for (String property : this.certificates.write(directory, "node")) {
			all.add("--" + property);
		}
		all.addAll(List.of(arguments));
		// A minute, unless the test expects the wait to fail
		if (all.stream().noneMatch((argument) -> argument.startsWith("--rpcnet.client.wait-for-worker="))) {
			all.add("--rpcnet.client.wait-for-worker=1m");
		}
		return this.nodes.start(application, all.toArray(String[]::new));
	}

	private ConfigurableApplicationContext startClient(String... arguments) {
		return start(ClientApplication.class, arguments);
	}

	private String token(String subject) {
		return this.issuer.token((claims) -> claims.subject(subject));
	}

	private static String who(ConfigurableApplicationContext client) {
		return client.getBean(Names.class).who().block(MINUTE);
	}

	@Test
	@Tag("slow")
	void withoutATokenTheCertificateSaysWhoCalls() {
		assertThat(who(startClient())).isEqualTo("localhost");
	}

	@Test
	void tokenOfTheApplicationGoesWithTheConnection() {
		ConfigurableApplicationContext client = startClient("--rpcnet.client.token.value=" + token("shop"));
		assertThat(who(client)).isEqualTo("shop");
		assertThat(client.getBean(Names.class).each().collectList().block(MINUTE)).containsExactly("shop", "shop");
	}

	@Test
	@Tag("slow")
	void tokenOfAContractGoesToItAlone() {
		ConfigurableApplicationContext client = startClient("--rpcnet.client.token.value=" + token("shop"),
				"--rpcnet.client.contracts.[token.Others].token.value=" + token("till"));
		assertThat(who(client)).isEqualTo("shop");
		assertThat(client.getBean(Others.class).other().block(MINUTE)).isEqualTo("till");
	}

	@Test
	@Tag("slow")
	void serversAtFixedAddressesGetTheirOwnTokenAlone(CapturedOutput output) {
		String address = this.server.getBean(RpcServer.class).advertisedAddress();
		ConfigurableApplicationContext client = startClient("--rpcnet.client.token.value=" + token("shop"),
				"--rpcnet.client.contracts.[token.Others].addresses=" + address,
				"--rpcnet.client.contracts.[token.Names].addresses=" + address,
				"--rpcnet.client.contracts.[token.Names].token.value=" + token("till"));
		assertThat(who(client)).isEqualTo("till");
		assertThat(client.getBean(Others.class).other().block(MINUTE)).isEqualTo("localhost");
		assertThat(output).containsOnlyOnce("under 'rpcnet.client.contracts[token.Others].token', or");
	}

	@Test
	void whenAContractWithAddressesNeedsNoTokenThenStartupDoesNotReportIt(CapturedOutput output) {
		String address = this.server.getBean(RpcServer.class).advertisedAddress();
		startClient("--rpcnet.client.token.value=" + token("shop"),
				"--rpcnet.client.contracts.[token.Middle].addresses=dns:" + address,
				"--rpcnet.client.contracts.[token.Names].addresses=" + address,
				"--rpcnet.client.contracts.[token.Names].token.relay=false");
		assertThat(output).containsOnlyOnce("under 'rpcnet.client.contracts[token.Middle].token', or")
			.doesNotContain("names no token source");
	}

	@Test
	void whenAContractTriesToDisableTheTokenThenStartupWarns(CapturedOutput output) {
		ConfigurableApplicationContext client = startClient("--rpcnet.client.token.value=" + token("shop"),
				"--rpcnet.client.contracts.[token.Others].token.relay-from=explicit",
				"--rpcnet.client.contracts.[token.Names].token.relay=false");
		assertThat(who(client)).isEqualTo("shop");
		assertThat(output).containsOnlyOnce("names no token source").contains("[ineffective-property:token.Names]");
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(strings = { "UTF-8", "UTF-16" })
	void fileIsReadAgainWhenItChanges(String charset) throws IOException {
		Path file = this.folder.resolve("token");
		write(file, "Bearer " + token("first") + "\r\n", charset);
		ConfigurableApplicationContext client = startClient("--rpcnet.client.token.file=" + file);
		assertThat(who(client)).isEqualTo("first");
		List<Throwable> failures = new CopyOnWriteArrayList<>();
		Disposable load = load(client, failures);
		write(file, token("second"), charset);
		Awaitility.await().atMost(MINUTE).until(() -> who(client).equals("second"));
		load.dispose();
		assertThat(failures).isEmpty();
	}

	private static void write(Path file, String text, String charset) throws IOException {
		Files.write(file, text.getBytes(Charset.forName(charset)));
	}

	private static Disposable load(ConfigurableApplicationContext client, List<Throwable> failures) {
		Names names = client.getBean(Names.class);
		return Flux.interval(Duration.ofMillis(5))
			.onBackpressureDrop()
			.flatMap((tick) -> names.must().onErrorResume((ex) -> {
				failures.add(ex);
				return Mono.empty();
			}))
			.subscribe();
	}

	@Test
	@Tag("slow")
	void tokensThatEndSoonAreRenewedWhileCallsGoOn() {
		ShortTokens.issuer = this.issuer;
		ShortTokens.given.set(0);
		ConfigurableApplicationContext client = start(ShortTokens.class);
		assertThat(who(client)).startsWith("short-");
		List<Throwable> failures = new CopyOnWriteArrayList<>();
		Disposable load = load(client, failures);
		Awaitility.await().atMost(MINUTE).until(() -> ShortTokens.given.get() >= 2);
		load.dispose();
		assertThat(failures).isEmpty();
	}

	@Test
	void tokenOfTheHandledCallIsRelayed() {
		ConfigurableApplicationContext middle = start(MiddleApplication.class, "--rpcnet.client.token.relay=true");
		this.nodes.join("middle", middle, Map.of(), "token.Middle");
		assertThat(
				startClient("--rpcnet.client.token.value=" + token("shop")).getBean(Middle.class).ask().block(MINUTE))
			.isEqualTo("shop");
		// Not the relaying application, although its certificate would be accepted
		assertThat(startClient().getBean(Middle.class).ask().block(MINUTE)).isEqualTo("nobody");
		assertThat(middle.getBean(Names.class).who().block(MINUTE)).isEqualTo("nobody");
	}

	@Test
	@Tag("slow")
	void tokenThatTheApplicationInTheMiddleRejectsIsNotRelayed() {
		ConfigurableApplicationContext middle = start(RefusingMiddleApplication.class,
				"--rpcnet.client.token.relay=true");
		this.nodes.join("middle", middle, Map.of(), "token.Middle");
		Middle caller = startClient("--rpcnet.client.token.value=" + token("shop")).getBean(Middle.class);
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> caller.ask().block(MINUTE))
			.withMessageContaining("send a valid token, or none");
	}

	@Test
	@Tag("slow")
	void whenTokensAreRelayedThenCallsToFixedAddressesAreAnonymous() {
		String address = this.server.getBean(RpcServer.class).advertisedAddress();
		ConfigurableApplicationContext middle = start(MiddleApplication.class, "--rpcnet.client.token.relay=true",
				"--rpcnet.client.contracts.[token.Names].addresses=" + address);
		this.nodes.join("middle", middle, Map.of(), "token.Middle");
		ConfigurableApplicationContext caller = startClient("--rpcnet.client.token.value=" + token("shop"));
		assertThat(caller.getBean(Middle.class).ask().block(MINUTE)).isEqualTo("nobody");
	}

	@ParameterizedTest
	@ValueSource(classes = { Credentials.class, OwnTokenClient.class, OwnReactiveTokenClient.class })
	@SuppressWarnings("try")
	void registeredClientGetsTokensByItsCredentials(Class<?> application) {
		Credentials.issuer = this.issuer;
		try (SaturatedPools pools = new SaturatedPools()) {
			assertThat(who(start(application, "--rpcnet.client.token.registration=shop")))
				.isEqualTo((application == Credentials.class) ? "shop-client" : application.getSimpleName());
		}
	}

	@Test
	@Tag("slow")
	void clientCredentialsOfTheGuideGetAToken() {
		ConfigurableApplicationContext client = start(CredentialsFromProperties.class,
				"--spring.config.import=file:../../src-docs/src/docs/yaml/checkout-credentials.yml",
				"--spring.security.oauth2.client.provider.shop.token-uri=" + this.issuer.address() + "/token",
				"--shop.client-secret=secret");
		assertThat(who(client)).isEqualTo("checkout");
	}

	@Test
	@Tag("slow")
	void whenNoClientIsRegisteredThenTheStartFails() {
		assertThatThrownBy(() -> startClient("--rpcnet.client.token.registration=shop")).rootCause()
			.hasMessageContaining("'rpcnet.client.token.registration'");
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(strings = { "rpcnet.client.token", "rpcnet.client.contracts.[token.Names].token" })
	void rejectedTokenIsReplaced(String key) {
		Vault.give(this.issuer, (number) -> (number == 1) ? "bank" : TestIssuer.AUDIENCE);
		Names names = start(Vault.class, "--" + key + ".provider=vault").getBean(Names.class);
		// A token that is rejected in SETUP may be replaced before the first call
		Awaitility.await()
			.atMost(MINUTE)
			.ignoreExceptions()
			.untilAsserted(() -> assertThat(names.must().block(MINUTE)).isEqualTo("token-2"));
	}

	@Test
	@Tag("slow")
	void whenEachTokenIsRejectedThenItsSourceIsNotFlooded() {
		Vault.give(this.issuer, (number) -> "bank");
		Names names = start(Vault.class, "--rpcnet.client.contracts.[token.Names].token.provider=vault")
			.getBean(Names.class);
		Awaitility.await().atMost(MINUTE).until(() -> {
			assertRefused(names);
			return Vault.given.get() == 2;
		});
		for (int i = 0; i < 10; i++) {
			assertRefused(names);
		}
		assertThat(Vault.given).hasValue(2);
	}

	private static void assertRefused(Names names) {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> names.must().block(MINUTE))
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.UNAUTHENTICATED));
	}

	@Test
	@Tag("slow")
	void whenAProviderFailsThenItsWordsStayInTheLog(CapturedOutput output) {
		Vault.give(this.issuer, (number) -> {
			throw new IllegalStateException("403 for the token\nhvs.SECRET");
		});
		Names names = start(Vault.class, "--rpcnet.client.contracts.[token.Names].token.provider=vault")
			.getBean(Names.class);
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> names.who().block(MINUTE))
			.withMessageContaining("'rpcnet.client.contracts[token.Names].token.provider'")
			.satisfies((ex) -> assertThat(Throwables.getStackTrace(ex)).doesNotContain("hvs.SECRET"));
		assertThat(output).contains("403 for the token\\nhvs.SECRET");
	}

	@Test
	@Tag("slow")
	void whenTheFileIsMissingThenCallsSaySo(CapturedOutput output) {
		ConfigurableApplicationContext client = startClient("--rpcnet.client.token.file=" + this.folder.resolve("none"),
				"--rpcnet.client.wait-for-worker=100ms");
		Awaitility.await()
			.atMost(MINUTE)
			.untilAsserted(() -> assertThatExceptionOfType(RpcException.class).isThrownBy(() -> who(client))
				.withMessageContaining("'rpcnet.client.token.file'")
				.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.UNAVAILABLE)));
		assertThat(output).contains("'" + this.folder.resolve("none") + "' does not exist");
	}

	@Test
	@Tag("slow")
	void whenTheFileHasNoTokenThenCallsSaySoWithoutIt(CapturedOutput output) throws IOException {
		Path file = Files.writeString(this.folder.resolve("token"), "top secret", StandardCharsets.UTF_8);
		ConfigurableApplicationContext client = startClient(
				"--rpcnet.client.contracts.[token.Names].token.file=" + file);
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> who(client))
			.withMessageContaining("token.file'");
		assertThat(output).contains("it is not a bearer token").doesNotContain("top secret");
	}

	@Test
	void whenConnectionsAreInPlainTextThenNoTokenGoesOut() {
		assertThatThrownBy(
				() -> startClient("--rpcnet.client.ssl.enabled=false", "--rpcnet.client.token.value=top-secret"))
			.rootCause()
			.isInstanceOf(FailureAnalyzedException.class)
			.hasMessageContaining("without TLS")
			.hasMessageNotContaining("top-secret");
	}

	@Test
	@Tag("slow")
	void whenTwoSourcesAreNamedThenTheStartFails() {
		assertThatThrownBy(
				() -> startClient("--rpcnet.client.token.value=top-secret", "--rpcnet.client.token.file=token.txt"))
			.rootCause()
			.hasMessageContaining("rpcnet.client.token.file")
			.hasMessageNotContaining("top-secret");
	}

	@Test
	@Tag("slow")
	void whenTheProviderDoesNotExistThenTheStartFails() {
		assertThatThrownBy(() -> startClient("--rpcnet.client.token.provider=tokens")).rootCause()
			.hasMessageContainingAll("'rpcnet.client.token.provider'", "'tokens'");
	}

	@RpcContract(name = "token.Names")
	interface Names {

		Mono<String> who();

		Flux<String> each();

		Mono<String> must();

	}

	@RpcContract(name = "token.Others")
	interface Others {

		Mono<String> other();

	}

	@RpcContract(name = "token.Middle")
	interface Middle {

		Mono<String> ask();

	}

	@EnableAutoConfiguration
	static class ServerApplication {

		@Bean
		NamedCaller namedCaller() {
			return new NamedCaller();
		}

	}

	@RpcService
	static class NamedCaller implements Names, Others {

		private static Mono<String> name() {
			return Mono.deferContextual((context) -> {
				Principal caller = RpcContext.from(context).principal();
				return Mono.just((caller != null) ? caller.getName() : "nobody");
			});
		}

		@Override
		public Mono<String> who() {
			return name();
		}

		@Override
		public Flux<String> each() {
			return Flux.concat(name(), name());
		}

		@Override
		@RequiresPermission
		public Mono<String> must() {
			return name();
		}

		@Override
		public Mono<String> other() {
			return name();
		}

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = { Names.class, Others.class, Middle.class })
	static class ClientApplication {

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Names.class)
	@Import(MiddleService.class)
	static class MiddleApplication {

	}

	static class RefusingMiddleApplication extends MiddleApplication {

		@Bean
		JwtDecoder decoder() {
			return (token) -> {
				throw new BadJwtException("For somebody else");
			};
		}

	}

	@RpcService
	static class MiddleService implements Middle {

		private final Names names;

		MiddleService(Names names) {
			this.names = names;
		}

		@Override
		public Mono<String> ask() {
			return this.names.who();
		}

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Names.class)
	static class ShortTokens {

		private static final AtomicInteger given = new AtomicInteger();

		private static TestIssuer issuer;

		@Bean
		RpcTokenProvider tokens() {
			return () -> Mono
				.fromSupplier(() -> issuer.token((claims) -> claims.subject("short-" + given.incrementAndGet())
					.expirationTime(Date.from(Instant.now().plusSeconds(10)))));
		}

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Names.class)
	static class Vault {

		private static final AtomicInteger given = new AtomicInteger();

		private static TestIssuer issuer;

		private static IntFunction<String> audiences;

		private static void give(TestIssuer by, IntFunction<String> forWhom) {
			given.set(0);
			issuer = by;
			audiences = forWhom;
		}

		@Bean
		RpcTokenProvider vault() {
			return () -> Mono.fromSupplier(() -> {
				int number = given.incrementAndGet();
				String audience = audiences.apply(number);
				return issuer.token((claims) -> claims.subject("token-" + number).audience(audience));
			});
		}

	}

	/** Stands in for Boot's OAuth 2 module, which would configure every application. */
	@EnableAutoConfiguration
	@ImportRpcClients(types = Names.class)
	static class CredentialsFromProperties {

		@Bean
		ClientRegistrationRepository registrations(Environment environment) {
			String prefix = "spring.security.oauth2.client.";
			String shop = prefix + "registration.shop.";
			String grant = environment.getRequiredProperty(shop + "authorization-grant-type");
			return new InMemoryClientRegistrationRepository(ClientRegistration.withRegistrationId("shop")
				.authorizationGrantType(new AuthorizationGrantType(grant))
				.clientId(environment.getRequiredProperty(shop + "client-id"))
				.clientSecret(environment.getRequiredProperty(shop + "client-secret"))
				.scope(environment.getRequiredProperty(shop + "scope"))
				.tokenUri(environment.getRequiredProperty(prefix + "provider.shop.token-uri"))
				.build());
		}

	}

	/** Has both repositories, which Boot creates if there is no web server. */
	@EnableAutoConfiguration
	@ImportRpcClients(types = Names.class)
	static class Credentials {

		private static TestIssuer issuer;

		@Bean
		ClientRegistration registration() {
			return ClientRegistration.withRegistrationId("shop")
				.authorizationGrantType(AuthorizationGrantType.CLIENT_CREDENTIALS)
				.clientId("shop-client")
				.clientSecret("secret")
				.tokenUri(issuer.address() + "/token")
				.build();
		}

		@Bean
		ClientRegistrationRepository registrations(ClientRegistration registration) {
			return new InMemoryClientRegistrationRepository(registration);
		}

		@Bean
		ReactiveClientRegistrationRepository reactiveRegistrations(ClientRegistration registration) {
			return new InMemoryReactiveClientRegistrationRepository(registration);
		}

		private static OAuth2AccessTokenResponse answer(Class<?> application) {
			return OAuth2AccessTokenResponse
				.withToken(issuer.token((claims) -> claims.subject(application.getSimpleName())))
				.tokenType(OAuth2AccessToken.TokenType.BEARER)
				.expiresIn(3600)
				.build();
		}

	}

	@Import(Credentials.class)
	static class OwnTokenClient {

		@Bean
		OAuth2AccessTokenResponseClient<OAuth2ClientCredentialsGrantRequest> tokens() {
			return (request) -> Credentials.answer(OwnTokenClient.class);
		}

	}

	@Import(Credentials.class)
	static class OwnReactiveTokenClient {

		@Bean
		ReactiveOAuth2AccessTokenResponseClient<OAuth2ClientCredentialsGrantRequest> tokens() {
			return (request) -> Mono.just(Credentials.answer(OwnReactiveTokenClient.class));
		}

	}

}
