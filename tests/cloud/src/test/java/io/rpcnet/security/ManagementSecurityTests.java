package io.rpcnet.security;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.security.autoconfigure.actuate.web.servlet.EndpointRequest;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the guide's filter chain for the management port.
 */
@Tag("slow")
class ManagementSecurityTests {

	@Test
	void probesAndMetricsAreOpenAndTheEndpointNeedsAScope() throws Exception {
		try (BothWays shop = new BothWays(WebApplicationType.SERVLET, Shop.class,
				"management.endpoints.web.exposure.include=health,prometheus,rpcnet")) {
			assertThat(shop.get("/actuator/health/liveness", null).statusCode()).isEqualTo(200);
			assertThat(shop.get("/actuator/prometheus", null).statusCode()).isEqualTo(200);
			assertThat(shop.get("/actuator/rpcnet", null).statusCode()).isEqualTo(401);
			assertThat(shop.get("/actuator/rpcnet", token(shop, "read")).statusCode()).isEqualTo(403);
			assertThat(shop.get("/actuator/rpcnet", token(shop, "operate")).statusCode()).isEqualTo(200);
		}
	}

	private static String token(BothWays shop, String scope) {
		return shop.token((claims) -> claims.claim("scope", scope));
	}

	@EnableAutoConfiguration
	static class Shop {

		// tag::chain[]
		@Bean
		SecurityFilterChain security(HttpSecurity http) {
			http.authorizeHttpRequests((requests) -> {
				requests.requestMatchers(EndpointRequest.to("health", "prometheus")).permitAll();
				requests.requestMatchers(EndpointRequest.to("rpcnet", "rpcnetui")).hasAuthority("SCOPE_operate");
				requests.anyRequest().authenticated();
			});
			return http.oauth2ResourceServer((server) -> server.jwt(Customizer.withDefaults())).build();
		}
		// end::chain[]

	}

}
