package io.rpcnet.cloud;

import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.properties.ConfigurationPropertiesRebinder;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.core.env.Environment;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcCallLocal;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcFallback;
import io.rpcnet.token.RpcTokenProvider;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

/**
 * Tests for the beans that clients look up on use, while these are created or refreshed.
 */
@ExtendWith(OutputCaptureExtension.class)
class LateBeansTests {

	private static final String OF_CONTRACT = "--rpcnet.client.contracts[late.Desk].token.provider=provider";

	private static final String OF_LOGIN = "--rpcnet.client.contracts[late.Login].token.provider=provider";

	private static final String OF_APPLICATION = "--rpcnet.client.token.provider=provider";

	private static final String SHORT_TIMEOUT = "--rpcnet.client.timeout=2s";

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withFixedMembership()
		.properties("rpcnet.server.ssl.enabled=true", "rpcnet.security.default-rule=permit",
				"rpcnet.security.identities[*]=desk:call", "rpcnet.client.timeout=1m");

	private ConfigurableApplicationContext client;

	@BeforeAll
	static void startServer() {
		nodes.join("server", nodes.start(Server.class, nodes.certificate("server")), Map.of(), "late.Desk",
				"late.Login");
	}

	@AfterEach
	void stopClient() {
		this.client.close();
	}

	private void start(List<Class<?>> beans, String... arguments) {
		this.client = nodes.start(Client.class,
				nodes.certificate("client").andThen((builder) -> builder.sources(beans.toArray(Class<?>[]::new))),
				arguments);
	}

	private String user() {
		return this.client.getBean(Desk.class).user(null);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void whenACallLocalIsInACycleThenItIsReportedAndOthersAreSent(boolean callerFirst, CapturedOutput output) {
		start(callerFirst ? List.of(Store.class, Dependent.class, Independent.class)
				: List.of(Dependent.class, Store.class, Independent.class));
		assertThat(this.client.getBean(Store.class).result).isEqualTo("[text/x.independent]");
		assertThat(output).containsOnlyOnce("A call lacks the value").contains("[ineffective-property:dependent]");
		assertThat(this.client.getBean(Store.class).call()).isEqualTo("[text/x.dependent, text/x.independent]");
	}

	@Test
	void whenCallersAreExplicitThenACallInACycleStillSucceeds() {
		start(List.of(Store.class, Dependent.class, Independent.class), "--rpcnet.client.token.relay-from=explicit");
		assertThat(this.client.getBean(Store.class).result).isEqualTo("[text/x.independent]");
	}

	@ParameterizedTest
	@ValueSource(strings = { OF_APPLICATION, OF_CONTRACT })
	void whenAProviderIsInACycleThenTheFailureSaysSo(String provider) {
		start(List.of(Store.class, DependentProvider.class), provider, SHORT_TIMEOUT);
		assertThat(this.client.getBean(Store.class).result).contains("Spring has not created the provider yet");
	}

	@Test
	void whenAProviderNeedsItsOwnTokenThenTheFailureSaysSo() {
		start(List.of(LoginProvider.class), "--rpcnet.client.contracts[late.Desk].timeout=2s");
		assertThatException().isThrownBy(this::user).withMessageContaining("waiting for the same token");
	}

	@Test
	void providerOfAContractLogsInThroughAnother() {
		start(List.of(LoginProvider.class), OF_CONTRACT);
		assertThat(user()).isEqualTo("eve");
	}

	@Test
	void whenAFallbackIsInACycleThenItIsNotSaidToRespond(CapturedOutput output) {
		start(List.of(Store.class, DependentFallback.class), "--rpcnet.client.contracts[late.Desk].tags.absent=true",
				"--rpcnet.client.wait-for-worker=1ms");
		assertThat(this.client.getBean(Store.class).result).contains("currently in creation", "No node");
		assertThat(output).doesNotContain("responds after");
	}

	@ParameterizedTest
	@ValueSource(strings = { OF_APPLICATION, OF_CONTRACT })
	void refreshReplacesTheToken(String provider) {
		start(List.of(RefreshedProvider.class), provider, "--account=ada");
		assertThat(user()).isEqualTo("ada");
		TestPropertyValues.of("account=bob").applyTo(this.client);
		this.client.getBean(ContextRefresher.class).refresh();
		await().atMost(SOON).until(() -> user().equals("bob"));
	}

	@Test
	void refreshReplacesTheTokenOfAProviderWithoutAScope() {
		start(List.of(ReadingProvider.class), "--account=ada");
		assertThat(user()).isEqualTo("ada");
		TestPropertyValues.of("account=bob").applyTo(this.client);
		this.client.getBean(ContextRefresher.class).refresh();
		await().atMost(SOON).until(() -> user().equals("bob"));
	}

	@Test
	void scopedProviderOfAContractDoesNotServeOthers() {
		start(List.of(RefreshedProvider.class), OF_LOGIN, "--account=ada");
		assertThat(user()).isNotEqualTo("ada");
	}

	@Test
	void scopedProviderOfAContractLeavesThatOfTheApplication() {
		start(List.of(RefreshedProvider.class, GeneralProvider.class), OF_LOGIN, "--account=ada");
		assertThat(user()).isEqualTo("eve");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void refreshOfTheEnvironmentReplacesTheTokenAfterRebinding(boolean lazy) {
		start(List.of(ReboundProvider.class, Listeners.class), "--account.name=ada",
				"--spring.main.lazy-initialization=" + lazy);
		assertThat(user()).isEqualTo("ada");
		TestPropertyValues.of("account.name=bob").applyTo(this.client);
		this.client.getBean(ContextRefresher.class).refreshEnvironment();
		await().atMost(SOON).until(() -> user().equals("bob"));
		// The token is requested on another thread, which may hide a wrong order
		assertThat(this.client.getBean(Listeners.class).invoked).containsSubsequence(
				this.client.getBean(ConfigurationPropertiesRebinder.class), this.client.getBean("rpcTokenRefresh"));
	}

	// Expires in many years, and has the user as its signature
	private static String tokenOf(String user) {
		return "e30.%s.%s".formatted(Base64.getUrlEncoder()
			.withoutPadding()
			.encodeToString("{\"exp\":4000000000}".getBytes(StandardCharsets.UTF_8)), user);
	}

	@RpcContract(name = "late.Desk")
	public interface Desk {

		String user(Principal caller);

		String metadata();

	}

	@RpcContract(name = "late.Login")
	public interface Login {

		String logIn();

	}

	@RpcService
	static class DeskService implements Desk, Login {

		@Override
		public String user(Principal caller) {
			return caller.getName();
		}

		@Override
		public String metadata() {
			return new TreeSet<>(RpcContext.current().metadata().keySet()).toString();
		}

		@Override
		public String logIn() {
			return tokenOf("eve");
		}

	}

	@EnableAutoConfiguration
	@Import(DeskService.class)
	static class Server {

		@Bean
		JwtDecoder decoder() {
			return (token) -> Jwt.withTokenValue(token)
				.header("alg", "RS256")
				.subject(StringUtils.unqualify(token))
				.expiresAt(Instant.now().plusSeconds(3600))
				.build();
		}

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = { Desk.class, Login.class })
	static class Client {

	}

	static class Store {

		private final Desk desk;

		private final String result;

		Store(Desk desk) {
			this.desk = desk;
			this.result = call();
		}

		private String call() {
			Local.tenant.set("acme");
			try {
				return this.desk.metadata();
			}
			catch (RuntimeException ex) {
				return ex + Arrays.toString(ex.getSuppressed());
			}
			finally {
				Local.tenant.remove();
			}
		}

	}

	static class Local implements RpcCallLocal<String> {

		private static final ThreadLocal<String> tenant = new ThreadLocal<>();

		private final String type;

		Local(String type) {
			this.type = type;
		}

		@Override
		public String get() {
			return tenant.get();
		}

		@Override
		public void set(String value) {
			tenant.set(value);
		}

		@Override
		public void send(String value, RpcContext.Builder call) {
			call.metadata(this.type, value);
		}

		@Override
		public String receive(RpcContext call) {
			return call.metadata().get(this.type);
		}

	}

	static class Independent {

		@Bean
		Local independent() {
			return new Local("text/x.independent");
		}

	}

	@Component("dependent")
	static class Dependent extends Local {

		Dependent(Store store) {
			super("text/x.dependent");
		}

	}

	static class DependentProvider {

		@Bean
		RpcTokenProvider provider(Store store) {
			return () -> Mono.just(tokenOf("eve"));
		}

	}

	static class LoginProvider {

		@Bean
		RpcTokenProvider provider(Login login) {
			return () -> Mono.fromSupplier(login::logIn);
		}

	}

	static class RefreshedProvider {

		@Bean
		@RefreshScope
		RpcTokenProvider provider(Environment environment) {
			String token = tokenOf(environment.getProperty("account"));
			return () -> Mono.just(token);
		}

	}

	static class ReadingProvider {

		@Bean
		RpcTokenProvider provider(Environment environment) {
			return () -> Mono.just(tokenOf(environment.getProperty("account")));
		}

	}

	static class GeneralProvider {

		@Bean
		@RefreshScope
		RpcTokenProvider general() {
			return () -> Mono.just(tokenOf("eve"));
		}

	}

	@ConfigurationProperties("account")
	static class Account {

		private volatile String name;

		String getName() {
			return this.name;
		}

		void setName(String name) {
			this.name = name;
		}

	}

	@EnableConfigurationProperties(Account.class)
	static class ReboundProvider {

		@Bean
		RpcTokenProvider provider(Account account) {
			return () -> Mono.just(tokenOf(account.getName()));
		}

	}

	@Component("applicationEventMulticaster")
	static class Listeners extends SimpleApplicationEventMulticaster {

		private final List<Object> invoked = new ArrayList<>();

		@Override
		protected void invokeListener(ApplicationListener<?> listener, ApplicationEvent event) {
			if (event instanceof EnvironmentChangeEvent) {
				this.invoked.add(listener);
			}
			super.invokeListener(listener, event);
		}

	}

	static class DependentFallback {

		@Bean
		RpcFallback<Desk> fallback(Store store) {
			return (failure) -> new DeskService();
		}

	}

}
