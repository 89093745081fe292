package io.rpcnet.http;

import java.net.http.HttpResponse;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the guide's configuration of CORS and CSRF protection.
 */
@Tag("slow")
class CorsAndCsrfTests {

	private static final String WHO = "web.Desk/v1/who";

	private static final String ORIGIN = "https://app.example.org";

	private static ConfigurableApplicationContext application;

	private static WebNode node;

	@BeforeAll
	static void start() {
		application = WebNode.application(WebApplicationType.SERVLET, Shop.class)
			.run("--rpcnet.cluster.enabled=false", "--rpcnet.server.ssl.enabled=false",
					"--rpcnet.http.contracts=web.Desk");
		node = WebNode.of(application, "/rpc");
	}

	@AfterAll
	static void stop() {
		application.close();
	}

	@Test
	void onlyListedOriginPassesPreflight() {
		HttpResponse<String> allowed = node.preflight(WHO, ORIGIN);
		assertThat(allowed.headers().allValues("Access-Control-Allow-Origin")).containsExactly(ORIGIN);
		assertThat(allowed.headers().allValues("Access-Control-Allow-Headers"))
			.containsExactly("authorization, content-type, rpcnet-timeout");
		assertThat(allowed.headers().firstValue("Access-Control-Allow-Credentials")).isEmpty();
		assertThat(node.preflight(WHO, "https://other.example.org").statusCode()).isEqualTo(403);
	}

	@Test
	void pageOfListedOriginCanReadResultAndRequestId() {
		HttpResponse<String> response = node.send(node.call(WHO, "", Users.bearer("ada")).header("Origin", ORIGIN));
		assertThat(response.body()).isEqualTo("\"ada\"");
		assertThat(response.headers().allValues("Access-Control-Expose-Headers"))
			.containsExactly("Rpcnet-Request-Id, Retry-After");
	}

	@Test
	void callWithoutCredentialsGetsAProblem() {
		HttpResponse<String> response = node.post(WHO, "");
		assertThat(response.statusCode()).isEqualTo(401);
		assertThat(response.body()).contains("Authentication is required");
	}

	@Test
	void callNeedsNoCsrfTokenButOtherPathsDo() {
		assertThat(node.post(WHO, "", Users.password()).body()).isEqualTo("\"bob\"");
		assertThat(WebNode.of(application, "").post("other", "", Users.password()).statusCode()).isIn(401, 403);
	}

	@ParameterizedTest
	@ValueSource(strings = { "text/plain", "application/x-www-form-urlencoded", "multipart/form-data; boundary=b",
			"text/plain; application/json" })
	void formOfAnotherSiteCannotCall(String type) {
		assertThat(
				node.send(node.call(WHO, "--b--\r\n", Users.password()).setHeader("Content-Type", type)).statusCode())
			.isEqualTo(415);
	}

	@EnableAutoConfiguration
	@EnableMethodSecurity
	@Import({ Users.class, DeskService.class, RpcCors.class })
	static class Shop {

		@Bean
		SecurityFilterChain security(HttpSecurity http) {
			http.authorizeHttpRequests(
					(requests) -> requests.requestMatchers("/rpc/**").permitAll().anyRequest().authenticated());
			http.oauth2ResourceServer((server) -> server.jwt(Customizer.withDefaults()));
			http.httpBasic(Customizer.withDefaults());
			http.cors(Customizer.withDefaults());
			http.csrf((csrf) -> csrf.ignoringRequestMatchers("/rpc/**"));
			return http.build();
		}

		@Bean
		UserDetailsService userDetails() {
			return new InMemoryUserDetailsManager(Users.BOB);
		}

	}

}
