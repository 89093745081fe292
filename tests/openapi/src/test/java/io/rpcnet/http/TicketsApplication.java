package io.rpcnet.http;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;

import javax.crypto.KeyGenerator;
import javax.crypto.SecretKey;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.security.oauth2.jwt.JwtClaimsSet;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtEncoderParameters;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.security.oauth2.jwt.NimbusJwtEncoder;

import io.rpcnet.internal.http.TicketService;

/**
 * A node with the {@link TicketService}, which accepts tokens that are signed with its
 * own key.
 */
@EnableAutoConfiguration
@Import(TicketService.class)
class TicketsApplication {

	@Bean
	SecretKey tokenKey() throws Exception {
		return KeyGenerator.getInstance("HmacSHA256").generateKey();
	}

	@Bean
	JwtDecoder jwtDecoder(SecretKey key) {
		return NimbusJwtDecoder.withSecretKey(key).build();
	}

	/** Return the environment variables with which a program calls a node as ada. */
	static Map<String, String> variables(ApplicationContext node) {
		JwtClaimsSet claims = JwtClaimsSet.builder()
			.subject("ada")
			.expiresAt(Instant.now().plus(Duration.ofHours(1)))
			.build();
		String token = NimbusJwtEncoder.withSecretKey(node.getBean(SecretKey.class))
			.build()
			.encode(JwtEncoderParameters.from(claims))
			.getTokenValue();
		Environment environment = node.getEnvironment();
		return Map.of("TOKEN", token, "NODE_URL", environment
			.resolvePlaceholders("http://127.0.0.1:${local.server.port}${server.servlet.context-path:}"));
	}

}
