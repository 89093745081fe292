package io.rpcnet.security;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.security.authentication.AuthenticationManagerResolver;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.oauth2.core.OAuth2AuthenticatedPrincipal;
import org.springframework.security.oauth2.server.resource.introspection.OAuth2IntrospectionAuthenticatedPrincipal;
import org.springframework.security.oauth2.server.resource.introspection.OpaqueTokenAuthenticationConverter;
import org.springframework.security.oauth2.server.resource.introspection.OpaqueTokenIntrospector;
import org.springframework.security.oauth2.server.resource.introspection.ReactiveOpaqueTokenAuthenticationConverter;
import org.springframework.security.oauth2.server.resource.introspection.ReactiveOpaqueTokenIntrospector;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.internal.security.CallGate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests which of the application's beans verify opaque tokens, and how startup reports
 * mistakes.
 */
class IntrospectorBeansTests {

	private static final String PREFIX = "rpcnet.security.introspection.";

	private static final String BOOT = "spring.security.oauth2.resourceserver.";

	private static final String ALL = PREFIX + "tokens=all";

	private static final String NO_JWTS = BOOT + "jwt.issuer-uri=";

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(AccessRulesAutoConfiguration.class, CallGateAutoConfiguration.class))
		.withPropertyValues("rpcnet.server.port=0", ALL)
		.withBean(BothWays.DeskService.class);

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone().properties(ALL);

	@ParameterizedTest
	@Tag("slow")
	@CsvSource({ "SERVLET,blocking", "REACTIVE,reactive" })
	void handlerHasTheUserOfAController(WebApplicationType type, String kind) throws Exception {
		try (BothWays application = new BothWays(type, Both.class, NO_JWTS)) {
			assertThat(application.rpc("opaque")).containsOnly(kind + "-user", kind + "-role")
				.isEqualTo(application.http("opaque"));
		}
	}

	@Test
	void workerPrefersItsOwnIntrospectorToThatOfBootAndStillAcceptsJwts() {
		try (BothWays application = new BothWays(WebApplicationType.NONE, Reactive.class,
				BOOT + "opaquetoken.introspection-uri=unused:issuer", BOOT + "opaquetoken.client-id=shop",
				BOOT + "opaquetoken.client-secret=test")) {
			assertThat(application.rpc("opaque")).containsOnly("reactive-user", "reactive-role");
			assertThat(application.rpc(application.token((claims) -> claims.subject("bob")))).contains("bob");
		}
	}

	@Test
	@Tag("slow")
	void introspectionCanBeTurnedOff() {
		try (BothWays application = new BothWays(WebApplicationType.NONE, Both.class, PREFIX + "tokens=none")) {
			assertThat(application.rpc("opaque")).containsOnly("refused");
		}
	}

	@Test
	void whenIntrospectorIsMissingThenNamesTheDependencyAndTheProperty() {
		this.contextRunner.run((context) -> assertThatException().isThrownBy(() -> context.getBean(CallGate.class))
			.havingRootCause()
			.isInstanceOfSatisfying(FailureAnalyzedException.class,
					(failure) -> assertThat(failure.analysis().getAction())
						.contains("starter-security-oauth2-resource-server", "opaquetoken.introspection-uri")));
	}

	@Test
	void whenIntrospectorsAreAmbiguousThenNamesTheProperty() {
		this.contextRunner.withBean("first", OpaqueTokenIntrospector.class, new Both()::introspector)
			.withBean("second", OpaqueTokenIntrospector.class, new Both()::introspector)
			.run((context) -> assertThatException().isThrownBy(() -> context.getBean(CallGate.class))
				.havingRootCause()
				.isInstanceOfSatisfying(FailureAnalyzedException.class,
						(failure) -> assertThat(failure.analysis().getAction())
							.contains(PREFIX + "tokens' to 'none'")));
	}

	@ParameterizedTest
	@CsvSource({ "tokens=non-jwt,cannot verify JWTs", "cache-time=-1s,is negative",
			"max-failures-per-second=0,allows no introspection" })
	void unusablePropertyIsRejected(String property, String message) {
		this.contextRunner.withBean(OpaqueTokenIntrospector.class, new Both()::introspector)
			.withPropertyValues(PREFIX + property)
			.run((context) -> assertThatException().isThrownBy(() -> context.getBean(CallGate.class))
				.withStackTraceContaining(message));
	}

	@Test
	@Tag("slow")
	void misspelledPropertyPreventsStartup() {
		assertThatException()
			.isThrownBy(() -> this.nodes.start(Both.class, (builder) -> builder.sources(BothWays.DeskService.class),
					"--" + PREFIX + "cache-tim=1s"))
			.withStackTraceContaining("Did you mean '" + PREFIX + "cache-time'");
	}

	@Test
	@Tag("slow")
	@ExtendWith(OutputCaptureExtension.class)
	void ignoredConfigurationIsReported(CapturedOutput output) {
		new BothWays(WebApplicationType.NONE, Resolving.class, ALL).close();
		assertThat(output).contains("ignore the application's AuthenticationManagerResolver", "set it to 'non-jwt'");
	}

	@Test
	@Tag("slow")
	@ExtendWith(OutputCaptureExtension.class)
	void introspectorOfBootIsReportedForItsMissingTimeout(CapturedOutput output) {
		new BothWays(WebApplicationType.NONE, WithoutBeans.class, ALL,
				BOOT + "opaquetoken.introspection-uri=unused:issuer", BOOT + "opaquetoken.client-id=shop",
				BOOT + "opaquetoken.client-secret=test")
			.close();
		assertThat(output).containsOnlyOnce("[unverified-tokens:timeout]");
	}

	private static OAuth2AuthenticatedPrincipal principal(String name) {
		return new OAuth2IntrospectionAuthenticatedPrincipal(Map.of("sub", name), List.of());
	}

	@EnableAutoConfiguration
	static class WithoutBeans {

	}

	@EnableAutoConfiguration
	static class Reactive {

		@Bean
		ReactiveOpaqueTokenIntrospector reactiveIntrospector() {
			return (token) -> Mono.just(principal("reactive-user"));
		}

		@Bean
		ReactiveOpaqueTokenAuthenticationConverter reactiveConverter() {
			return (token, principal) -> Mono.just(new TestingAuthenticationToken(principal, null, "reactive-role"));
		}

	}

	static class Both extends Reactive {

		@Bean
		OpaqueTokenIntrospector introspector() {
			return (token) -> principal("blocking-user");
		}

		@Bean
		OpaqueTokenAuthenticationConverter converter() {
			return (token, principal) -> new TestingAuthenticationToken(principal, null, "blocking-role");
		}

	}

	static class Resolving extends Reactive {

		@Bean
		AuthenticationManagerResolver<Object> resolver() {
			return (request) -> (user) -> user;
		}

	}

}
