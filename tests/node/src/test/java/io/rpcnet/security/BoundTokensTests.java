package io.rpcnet.security;

import java.security.MessageDigest;
import java.util.Base64;
import java.util.Map;

import io.netty.pkitesting.X509Bundle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.security.oauth2.jose.jws.SignatureAlgorithm;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;

import io.rpcnet.NodesExtension;
import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.TestCertificates;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for tokens that are bound to a client certificate.
 */
class BoundTokensTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withTls()
		.properties("rpcnet.server.ssl.client-auth=want", "rpcnet.cluster.enabled=false");

	private final TestIssuer issuer = new TestIssuer();

	private final TestCertificates certificates = new TestCertificates();

	@AfterEach
	void stop() {
		this.issuer.close();
	}

	private ConfigurableApplicationContext start(Class<?> application) {
		return this.nodes.start(application, this.nodes.certificate(this.certificates, this.certificates.node("server"))
			.andThen((builder) -> builder.sources(VaultService.class)), this.issuer.settings());
	}

	@ParameterizedTest
	@ValueSource(classes = { Application.class, WithDecoder.class })
	void whenATokenIsBoundToACertificateThenItProvesNothingWithout(Class<?> application) throws Exception {
		X509Bundle owner = this.certificates.node("owner");
		byte[] hash = MessageDigest.getInstance("SHA-256").digest(owner.getCertificate().getEncoded());
		String thumbprint = Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
		String token = this.issuer.token((claims) -> claims.claim("cnf", Map.of("x5t#S256", thumbprint)));
		try (ConfigurableApplicationContext server = start(application);
				RawCaller thief = RawCaller.connectByTls(server, this.certificates.bundle("thief"));
				RawCaller nobody = RawCaller.connectByTls(server, this.certificates.bundleWithoutCertificate());
				RawCaller right = RawCaller.connectByTls(server, this.certificates.bundle(owner))) {
			assertThat(thief.call("bound.Vault.open", token, "")).isEqualTo("UNAUTHENTICATED");
			assertThat(right.call("bound.Vault.open", token, "")).isEqualTo("1");
			// The token is known by now
			assertThat(thief.call("bound.Vault.open", token, "")).isEqualTo("UNAUTHENTICATED");
			assertThat(nobody.call("bound.Vault.open", token, "")).isEqualTo("UNAUTHENTICATED");
			assertThat(right.call("bound.Vault.open", token, "")).isEqualTo("1");
		}
	}

	@RpcContract(name = "bound.Vault")
	interface Vault {

		int open();

	}

	@RpcService
	static class VaultService implements Vault {

		@Override
		@RequiresPermission
		public int open() {
			return 1;
		}

	}

	@EnableAutoConfiguration
	static class Application {

	}

	@EnableAutoConfiguration
	static class WithDecoder {

		@Bean
		JwtDecoder decoder(Environment environment) {
			String issuer = environment.getRequiredProperty("spring.security.oauth2.resourceserver.jwt.issuer-uri");
			return NimbusJwtDecoder.withJwkSetUri(issuer + "/keys").jwsAlgorithm(SignatureAlgorithm.ES256).build();
		}

	}

}
