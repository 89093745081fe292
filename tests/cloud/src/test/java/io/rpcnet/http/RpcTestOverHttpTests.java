package io.rpcnet.http;

import java.net.http.HttpResponse;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.CsrfConfigurer;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.test.annotation.DirtiesContext;

import io.rpcnet.test.AutoConfigureRpcTest;
import io.rpcnet.test.WithRpcCaller;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for calls over HTTP in a test with {@link AutoConfigureRpcTest}.
 */
@Tag("slow")
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
		properties = { "server.address=127.0.0.1", "rpcnet.http.contracts=web.Desk",
				"rpcnet.security.default-rule=authenticated" })
@AutoConfigureRpcTest
@DirtiesContext
class RpcTestOverHttpTests {

	private static final String AUDIT = "web.Desk/v1/audit";

	private final WebNode node;

	RpcTestOverHttpTests(@LocalServerPort int port) {
		this.node = new WebNode(port, "/rpc");
	}

	@Test
	@WithRpcCaller(name = "ada", permissions = "audit")
	void anyTokenStandsForCallerOfTest() {
		assertThat(this.node.post(AUDIT, "", Users.bearer("any")).body()).isEqualTo("\"ada\"");
		assertThat(this.node.post(AUDIT, "").statusCode()).isEqualTo(401);
	}

	@Test
	@WithRpcCaller(name = "ada")
	void accessRulesApply() {
		assertThat(this.node.post(AUDIT, "", Users.bearer("any")).statusCode()).isEqualTo(403);
	}

	@Test
	void whenTestHasNoCallerThenProblemNamesAnnotation() {
		HttpResponse<String> response = this.node.post(AUDIT, "", Users.bearer("any"));
		assertThat(response.statusCode()).isEqualTo(401);
		assertThat(response.body()).contains("@WithRpcCaller");
	}

	@Test
	@WithRpcCaller(name = "ada")
	void callerOfFilterChainTakesPrecedence() {
		assertThat(this.node.post(AUDIT, "", Users.password()).body()).isEqualTo("\"bob\"");
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableMethodSecurity
	@Import(DeskService.class)
	static class Shop {

		@Bean
		SecurityFilterChain security(HttpSecurity http) {
			return http.httpBasic(Customizer.withDefaults()).csrf(CsrfConfigurer::disable).build();
		}

		@Bean
		UserDetailsService userDetails() {
			return new InMemoryUserDetailsManager(Users.BOB);
		}

	}

}
