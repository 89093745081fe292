package io.rpcnet.identity;

import java.nio.file.Path;
import java.security.Principal;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Import;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcCallLocal;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.RpcClient;
import io.rpcnet.client.RpcClientFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the warnings about call-local values and handlers that confuse callers.
 */
@ExtendWith(OutputCaptureExtension.class)
class CallerWarningsTests {

	@TempDir
	private static Path certificates;

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip()
		.properties("rpcnet.client.wait-for-worker=1m", "rpcnet.client.timeout=1m");

	@RegisterExtension
	private final NodesExtension encrypted = NodesExtension.withTls()
		.properties("rpcnet.client.wait-for-worker=1m", "rpcnet.client.timeout=1m", "rpcnet.client.token.relay=true",
				"rpcnet.security.default-rule=permit");

	@Test
	void callLocalThatReplacesTheAuthenticationIsReportedOnce(CapturedOutput output) {
		Profiles profiles = this.nodes.start(Service.class, (builder) -> builder.sources(ClaimedUser.class))
			.getBean(RpcClientFactory.class)
			.create(Profiles.class);
		profiles.name("tea", null);
		profiles.name("tea", null);
		assertThat(output).containsOnlyOnce("ClaimedUser replaces the Authentication");
	}

	@ParameterizedTest
	@ValueSource(strings = { "clear", "switch" })
	void handlerThatChangesItsUserIsReportedAlsoAfterManyCalls(String change, CapturedOutput output) {
		Names names = startRelaying();
		String ada = Tokens.of("ada", Tokens.Kind.PLAIN);
		Tokens.as(ada, () -> IntStream.range(0, 201).mapToObj((i) -> names.relay("none").block()).toList());
		assertThat(output).doesNotContain("has another user than its caller");
		assertThat(Tokens.as(ada, () -> names.relay(change).block())).isEqualTo("ada");
		assertThat(output).containsOnlyOnce("has another user than its caller");
	}

	@Test
	void callThatAnOperatorMakesWithoutTheUserOfItsChainIsReportedOnce(CapturedOutput output) {
		Names names = startRelaying();
		for (Supplier<Mono<String>> call : List.<Supplier<Mono<String>>>of(() -> names.own(null),
				() -> names.retried(null))) {
			String ada = Tokens.of("ada", Tokens.Kind.PLAIN);
			Mono<String> chain = Mono.delay(Duration.ZERO).flatMap((tick) -> call.get());
			int before = output.length();
			assertThat(chain.contextWrite(RpcContext.capture()::putInto).block()).isEqualTo("nobody");
			assertThat(call.get().block()).isEqualTo("nobody");
			assertThat(output.toString().substring(before)).doesNotContain("an operator such as flatMap");
			assertThat(Tokens.as(ada, () -> chain.then(chain).block())).isEqualTo("nobody");
			assertThat(output.toString().substring(before)).containsOnlyOnce("an operator such as flatMap");
		}
	}

	private Names startRelaying() {
		return this.encrypted
			.start(Relaying.class, "--rpcnet.dev.enabled=true", "--rpcnet.dev.directory=" + certificates)
			.getBean(Front.class)
			.names();
	}

	record Front(@RpcClient Names names) {
	}

	@RpcContract(name = "caller.Names")
	interface Names {

		Mono<String> own(Principal caller);

		@Retryable
		Mono<String> retried(Principal caller);

		Mono<String> relay(String change);

	}

	@RpcService
	@EnableAutoConfiguration
	@EnableResilientMethods
	@Import({ Tokens.class, Front.class })
	static class Relaying implements Names {

		@RpcClient
		Names names;

		@Override
		public Mono<String> own(Principal caller) {
			return Mono.just((caller instanceof JwtAuthenticationToken) ? caller.getName() : "nobody");
		}

		@Override
		public Mono<String> retried(Principal caller) {
			return own(caller);
		}

		@Override
		public Mono<String> relay(String change) {
			Mono<String> name = this.names.own(null);
			if (change.equals("clear")) {
				SecurityContextHolder.clearContext();
				return Mono.fromFuture(name.toFuture());
			}
			return change.equals("none") ? name : name.contextWrite(
					ReactiveSecurityContextHolder.withAuthentication(new TestingAuthenticationToken("eve", null)));
		}

	}

	@RpcContract(name = "caller.Profiles")
	interface Profiles {

		String name(String article, RpcContext context);

	}

	@RpcService
	@EnableAutoConfiguration
	static class Service implements Profiles {

		@Override
		public String name(String article, RpcContext context) {
			return article;
		}

	}

	static class ClaimedUser implements RpcCallLocal<Authentication> {

		@Override
		public Authentication get() {
			return SecurityContextHolder.getContext().getAuthentication();
		}

		@Override
		public void set(Authentication user) {
			SecurityContextHolder.getContext().setAuthentication(user);
		}

		@Override
		public void send(Authentication user, RpcContext.Builder call) {
		}

		@Override
		public Authentication receive(RpcContext call) {
			return new TestingAuthenticationToken("ada", null);
		}

	}

}
