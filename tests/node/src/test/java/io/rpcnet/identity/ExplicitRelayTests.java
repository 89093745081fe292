package io.rpcnet.identity;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.security.concurrent.DelegatingSecurityContextExecutor;
import org.springframework.security.config.annotation.web.reactive.EnableWebFluxSecurity;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.oauth2.server.resource.authentication.ReactiveJwtAuthenticationConverterAdapter;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.function.BodyInserters;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebSession;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.Timeouts;
import io.rpcnet.client.RpcClient;
import io.rpcnet.client.RpcClientAutoConfiguration;
import io.rpcnet.identity.OrderService.Bank;
import io.rpcnet.identity.OrderService.ExplicitBank;
import io.rpcnet.identity.Tokens.Kind;
import io.rpcnet.settings.StartupCheckAutoConfiguration;
import io.rpcnet.transport.TransportAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@code token.relay-from=explicit}, {@link RpcContext#capture()} and the
 * warnings about the default mode. {@link CallIdentityTests} covers handlers.
 */
@ExtendWith(OutputCaptureExtension.class)
class ExplicitRelayTests {

	private static final String ADA = Tokens.of("ada", Kind.PLAIN);

	private static final String BOB = Tokens.of("bob", Kind.PLAIN);

	private static final String THREAD_WARNING = "take relayed tokens and RpcCallLocal values from the current thread";

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withTls();

	private static Bank bank;

	private static ExplicitBank explicit;

	@BeforeAll
	static void start() {
		OrderService service = Shop.start(nodes, Shop.Plain.class).getBean(OrderService.class);
		bank = service.bank;
		explicit = service.explicitBank;
	}

	@AfterEach
	void disablePropagation() {
		Hooks.disableAutomaticContextPropagation();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void capturedUserIsTheCallerOnTheThreadOfAnotherUser(boolean auto) {
		if (auto) {
			Hooks.enableAutomaticContextPropagation();
		}
		RpcContext ada = Tokens.as(ADA, RpcContext::capture);
		RpcContext derived = ada.mutate().deadlineAfter(Timeouts.SOON).build();
		RpcContext nobody = RpcContext.capture();
		assertThat(Tokens.as(BOB,
				() -> List.of(explicit.charge(null, ada).join(), explicit.charge(null, derived).join(),
						explicit.chargeLater(null).contextWrite(ada::putInto).block(),
						explicit.charge(null, nobody).join())))
			.containsExactly("ada", "ada", "ada", "nobody");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@SuppressWarnings("try")
	void whenOnlyTheThreadHasATokenThenCallFailsAndNamesTheRemedy(boolean auto) {
		if (auto) {
			Hooks.enableAutomaticContextPropagation();
		}
		assertThatIllegalStateException().isThrownBy(() -> Tokens.as(ADA, () -> explicit.chargeLater(null).block()))
			.withMessageContainingAll("RpcContext.capture()", "[identity.ExplicitBank].token.relay-from");
		try (RpcContext.Scope scope = Tokens.as(ADA, RpcContext::capture).makeCurrent()) {
			assertThatException().isThrownBy(() -> explicit.charge(null, null).join())
				.withCauseInstanceOf(IllegalStateException.class);
		}
		assertThat(explicit.charge(null, null).join()).isEqualTo("nobody");
	}

	@Test
	@SuppressWarnings("try")
	void inDefaultModeCurrentCapturedContextOverridesTheUserOfTheThread() {
		try (RpcContext.Scope scope = Tokens.as(ADA, RpcContext::capture).makeCurrent()) {
			assertThat(Tokens.as(BOB, () -> bank.charge(null).join())).isEqualTo("ada");
		}
	}

	@Test
	@SuppressWarnings("try")
	void currentCapturedContextGivesItsUserToExecutorsThatCopyIt() {
		Executor copying = new DelegatingSecurityContextExecutor((task) -> new Thread(task).start());
		RpcContext ada = Tokens.as(ADA, RpcContext::capture);
		assertThat(Tokens.as(BOB, () -> {
			CompletableFuture<String> seen;
			try (RpcContext.Scope scope = ada.makeCurrent()) {
				seen = CompletableFuture.supplyAsync(() -> bank.charge(null).join(), copying);
			}
			return List.of(seen.join(), bank.charge(null).join());
		})).containsExactly("ada", "bob");
	}

	@Test
	void waitingForAFutureKeepsTheSecurityContextOfTheThread() {
		Visit rate = new Visit(Visit.Bridge.CALLBACKS, false);
		Tokens.as(ADA, () -> {
			SecurityContext before = SecurityContextHolder.getContext();
			CompletableFuture<Integer> pending = bank.rate(rate.id);
			assertThatExceptionOfType(TimeoutException.class).isThrownBy(() -> pending.get(1, TimeUnit.MILLISECONDS));
			rate.signal();
			assertThat(pending.join()).isEqualTo(7);
			return assertThat(SecurityContextHolder.getContext()).isSameAs(before);
		});
	}

	@Test
	@Tag("slow")
	void onWebFluxUserOfTheRequestIsRelayedWithoutAWarning(CapturedOutput output) {
		try (ConfigurableApplicationContext front = startOnWebFlux("--rpcnet.client.token.relay-from=explicit")) {
			for (Kind kind : List.of(Kind.PLAIN, Kind.CUSTOM, Kind.ERASED)) {
				assertThat(Requests.post(front, "/charge", "{}", "Authorization", "Bearer " + Tokens.of("ada", kind))
					.body()).isEqualTo("ada ada");
			}
			assertThat(output).doesNotContain("is set, but");
		}
	}

	@Test
	@Tag("slow")
	void onWebFluxUserThatPropagationHasPutOnTheThreadDoesNotCount() {
		try (ConfigurableApplicationContext front = startOnWebFlux("--rpcnet.client.token.relay-from=explicit",
				"--spring.reactor.context-propagation=auto")) {
			assertThat(Requests.post(front, "/future", "{}", "Authorization", "Bearer " + ADA).body())
				.isEqualTo("ada IllegalStateException");
		}
	}

	@Test
	@Tag("slow")
	void onWebFluxCachesOfARequestAreNotShared() {
		try (ConfigurableApplicationContext front = startOnWebFlux("--spring.reactor.context-propagation=auto",
				"--rpcnet.client.contracts[identity.ExplicitBank].token.relay-from=thread")) {
			for (String path : List.of("/future", "/session", "/operator")) {
				assertThat(Requests.post(front, path, "{}", "Authorization", "Bearer " + ADA).body()).as(path)
					.isEqualTo("ada ada");
			}
			assertThat(postForm(front, BodyInserters.fromFormData("a", "b"))).isEqualTo("ada ada");
			assertThat(postForm(front, BodyInserters.fromMultipartData("a", "b"))).isEqualTo("ada ada");
		}
	}

	@Test
	@Tag("slow")
	void onWebFluxStartupWarnsOfFutureMethodsWithoutReactiveHandlers(CapturedOutput output) {
		nodes
			.start(ReactiveCaller.class, (builder) -> builder.web(WebApplicationType.REACTIVE), "--server.port=0",
					"--server.address=127.0.0.1", "--rpcnet.dev.enabled=true",
					"--rpcnet.dev.directory=" + nodes.newDirectory(), "--rpcnet.client.token.relay=true")
			.close();
		assertThat(output).contains("If a WebFlux controller calls one");
	}

	private static String postForm(ConfigurableApplicationContext front, BodyInserters.FormInserter<?> form) {
		return WebClient.create("http://127.0.0.1:" + front.getEnvironment().getProperty("local.server.port"))
			.post()
			.uri("/form")
			.headers((headers) -> headers.setBearerAuth(ADA))
			.body(form)
			.retrieve()
			.bodyToMono(String.class)
			.block(Timeouts.SOON);
	}

	private static ConfigurableApplicationContext startOnWebFlux(String... arguments) {
		return nodes.start(ReactiveFront.class,
				(builder) -> builder.web(WebApplicationType.REACTIVE)
					.properties("server.address=127.0.0.1", "server.port=0", "rpcnet.dev.enabled=true",
							"rpcnet.dev.directory=" + nodes.newDirectory(), "rpcnet.client.timeout=1m",
							"rpcnet.client.wait-for-worker=1m", "rpcnet.client.token.relay=true",
							"rpcnet.security.default-rule=permit"),
				arguments);
	}

	@Test
	@Tag("slow")
	void startupWarnsOfRelayFromThreadsAndNamesBothRemedies(CapturedOutput output) {
		int before = output.length();
		Shop.start(nodes, Shop.Plain.class).close();
		assertThat(output.toString().substring(before)).containsOnlyOnce(THREAD_WARNING)
			.contains("'spring.reactor.context-propagation=auto'", "spring-boot-reactor",
					"'rpcnet.client.token.relay-from=explicit'");
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(strings = { "--rpcnet.client.token.relay-from=explicit", "--spring.reactor.context-propagation=auto",
			"--rpcnet.client.token.relay=false" })
	void startupDoesNotWarnOfRelayAfterARemedy(String remedy, CapturedOutput output) {
		int before = output.length();
		Shop.start(nodes, Shop.Plain.class, remedy).close();
		assertThat(output.toString().substring(before)).doesNotContain(THREAD_WARNING, "has no effect");
	}

	@Test
	void whenNothingAppliesAutomaticPropagationThenStartupNamesTheJar(CapturedOutput output) {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(TransportAutoConfiguration.class, RpcClientAutoConfiguration.class,
					StartupCheckAutoConfiguration.class))
			.withPropertyValues("spring.reactor.context-propagation=auto")
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("'spring.reactor.context-propagation=auto' has no effect",
				"org.springframework.boot:spring-boot-reactor");
	}

	@EnableAutoConfiguration
	static class ReactiveCaller {

		@RpcClient
		Bank bank;

	}

	@EnableAutoConfiguration
	@EnableWebFluxSecurity
	@RestController
	@Import(OrderService.ExplicitBankService.class)
	static class ReactiveFront {

		@RpcClient
		ExplicitBank bank;

		@PostMapping("/charge")
		Mono<String> charge() {
			return this.bank.chargeLater(null)
				.flatMap((first) -> this.bank.chargeLater(null).map((second) -> first + " " + second));
		}

		@PostMapping("/future")
		Mono<String> future() {
			CompletableFuture<String> forgotten = this.bank.charge(null, null)
				.exceptionally((failure) -> failure.getClass().getSimpleName());
			return Mono.fromFuture(this.bank.charge(null, RpcContext.capture())
				.thenCombine(forgotten, (first, second) -> first + " " + second));
		}

		@PostMapping("/session")
		Mono<String> session(WebSession session) {
			return operator();
		}

		@PostMapping("/form")
		Mono<String> form(ServerWebExchange exchange) {
			return exchange.getFormData().then(exchange.getMultipartData()).then(operator());
		}

		@PostMapping("/operator")
		Mono<String> operator() {
			return Mono.defer(this::future);
		}

		@Bean
		static Tokens tokens() {
			return new Tokens();
		}

		@Bean
		static SecurityWebFilterChain chain(ServerHttpSecurity http, Tokens tokens) {
			return http.csrf((csrf) -> csrf.disable())
				.authorizeExchange((requests) -> requests.anyExchange().authenticated())
				.oauth2ResourceServer(
						(server) -> server.jwt((jwt) -> jwt.jwtDecoder((token) -> Mono.just(tokens.decode(token)))
							.jwtAuthenticationConverter(new ReactiveJwtAuthenticationConverterAdapter(tokens))))
				.build();
		}

	}

}
