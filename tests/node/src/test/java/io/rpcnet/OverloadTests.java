package io.rpcnet;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.MediaType;
import org.springframework.util.Assert;
import org.springframework.validation.annotation.Validated;
import org.springframework.validation.beanvalidation.MethodValidationPostProcessor;
import org.springframework.web.client.RestClient;

import io.rpcnet.client.RpcClient;
import io.rpcnet.client.RpcFallback;
import io.rpcnet.internal.operations.NodeManagement;
import io.rpcnet.internal.operations.view.NodeViews;
import io.rpcnet.internal.wiring.ClientRuntime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link RpcMethod#name()}, with a subinterface that names the overloads of its
 * parent.
 */
class OverloadTests {

	private static final String CLIENT = "rpcnet.client.contracts.Texts.methods.";

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withTls()
		.webServer()
		.properties("rpcnet.client.timeout=1m", "rpcnet.client.wait-for-worker=1m", CLIENT + "remaining-in.timeout=10m",
				CLIENT + "remaining-in.retry.max-attempts=2",
				"rpcnet.security.contracts.Texts.methods.block-for.permissions=staff",
				"rpcnet.security.identities[office]=staff", "rpcnet.security.default-rule=permit",
				"rpcnet.http.contracts=Texts", "rpcnet.http.anonymous=Texts", "rpcnet.http.openapi.anonymous=true");

	private static ConfigurableApplicationContext node;

	private static Texts<String> texts;

	@BeforeAll
	static void start() {
		node = nodes.start(Application.class, nodes.certificate("localhost"));
		texts = node.getBean(Application.class).texts;
	}

	@Test
	void parentTypeReachesEachOverload() {
		assertThat(List.of(texts.send("1"), texts.send(List.of("1", "2")))).containsExactly("one", "many");
	}

	@Test
	void accessRulesAreSeparate() {
		assertThat(texts.block("1")).isEqualTo("for ever");
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> texts.block("1", 5))
			.returns(RpcStatus.PERMISSION_DENIED, RpcException::status);
	}

	@Test
	void timeoutsAreSeparate() {
		assertThat(texts.remaining()).isLessThanOrEqualTo(Duration.ofMinutes(1));
		assertThat(texts.remaining(TimeUnit.MINUTES)).isGreaterThan(1);
	}

	@Test
	void operatorsSeeTheNamesOfRoutes() {
		NodeViews.Services services = (NodeViews.Services) node.getBean(NodeManagement.class).report().view("services");
		assertThat(services.contracts().get(0).methods()).extracting(NodeViews.Method::name)
			.containsExactly("block", "blockFor", "remaining", "remainingIn", "send", "sendMany");
		assertThat(node.getBean(ClientRuntime.class).policies().view(0).toString())
			.contains("methods.remainingIn.timeout", "methods.remainingIn.retry.max-attempts");
	}

	@Test
	void validationErrorsAreSeparate() {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> texts.send(" "))
			.withMessageContaining("Invalid arguments: 'phone'");
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> texts.send(List.of()))
			.withMessageContaining("Invalid arguments: 'phones'");
	}

	@Test
	void fallbackReceivesTheSameOverload() {
		assertThat(texts.send(List.of("down"))).isEqualTo("later");
	}

	@Test
	void httpHasAnOperationForEachOverload() {
		RestClient http = RestClient
			.create("http://127.0.0.1:" + node.getEnvironment().getProperty("local.server.port"));
		assertThat(http.get().uri("/rpc/openapi.json").retrieve().body(String.class)).contains("/Texts/v1/send\"",
				"/Texts/v1/sendMany\"");
		assertThat(http.post()
			.uri("/rpc/Texts/v1/sendMany")
			.contentType(MediaType.APPLICATION_JSON)
			.body("{\"phones\":[\"1\"]}")
			.retrieve()
			.body(String.class)).isEqualTo("\"many\"");
	}

	interface Texts<P> {

		String send(@NotBlank String phone);

		CharSequence send(@NotEmpty List<P> phones);

		String block(P phone);

		String block(P phone, long seconds);

		Duration remaining();

		long remaining(TimeUnit unit);

	}

	@RpcContract(name = "Texts")
	interface NamedTexts extends Texts<String> {

		@Override
		@RpcMethod(name = "sendMany")
		String send(List<String> phones);

		@Override
		@RpcMethod(name = "blockFor")
		String block(String phone, long seconds);

		@Override
		@RpcMethod(name = "remainingIn", idempotent = true)
		long remaining(TimeUnit unit);

	}

	@RpcService
	@Validated
	static class TextService implements NamedTexts {

		@Override
		public String send(String phone) {
			return "one";
		}

		@Override
		public String send(List<String> phones) {
			Assert.state(!phones.contains("down"), "The gateway is down");
			return "many";
		}

		@Override
		public String block(String phone) {
			return "for ever";
		}

		@Override
		public String block(String phone, long seconds) {
			return "for a while";
		}

		@Override
		public Duration remaining() {
			return RpcContext.current().remaining();
		}

		@Override
		public long remaining(TimeUnit unit) {
			return unit.convert(remaining());
		}

	}

	@EnableAutoConfiguration
	@Import(TextService.class)
	static class Application {

		@RpcClient
		NamedTexts texts;

		@Bean
		static MethodValidationPostProcessor validation() {
			return new MethodValidationPostProcessor();
		}

		@Bean
		static RpcFallback<NamedTexts> fallback() {
			return (cause) -> new TextService() {

				@Override
				public String send(List<String> phones) {
					return "later";
				}

			};
		}

	}

}
