package io.rpcnet.identity;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Date;
import java.util.List;
import java.util.UUID;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.web.SecurityFilterChain;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.client.RpcClient;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.identity.Tokens.Kind;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for DPoP-bound tokens at a director, which serves {@code dpop.Local} itself and
 * forwards {@code dpop.Remote}.
 */
class DpopTokenTests {

	private static final List<String> CONTRACTS = List.of("dpop.Local", "dpop.Remote");

	@TempDir
	private static Path certificates;

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withTls()
		.properties("server.address=127.0.0.1", "server.port=0", "rpcnet.client.timeout=1m",
				"rpcnet.client.wait-for-worker=1m", "rpcnet.security.default-rule=authenticated");

	private final ECKey key;

	private final String token;

	DpopTokenTests() throws Exception {
		this.key = new ECKeyGenerator(Curve.P_256).generate();
		this.token = Tokens.bound("ada", Kind.PLAIN, this.key.computeThumbprint().toString());
	}

	private ConfigurableApplicationContext start(Class<?> chain, String... properties) {
		this.nodes.properties(properties).properties("rpcnet.dev.enabled=true", "rpcnet.dev.directory=" + certificates);
		ConfigurableApplicationContext worker = this.nodes.start(Application.class,
				(builder) -> builder.sources(RemoteService.class));
		ConfigurableApplicationContext director = this.nodes.start(Application.class,
				(builder) -> builder.sources(LocalService.class, chain).web(WebApplicationType.SERVLET),
				NodesExtension.seed(worker), "--rpcnet.node.role=director", "--rpcnet.director.forward=dpop.Remote",
				"--rpcnet.http.contracts=dpop.*", "--rpcnet.client.token.relay=true");
		Awaitility.await()
			.until(() -> post(director, "dpop.Remote", "Bearer " + Tokens.of("ada", Kind.PLAIN), null) == 200);
		return director;
	}

	private static int post(ConfigurableApplicationContext director, String contract, String authorization,
			String proof) {
		return Requests.post(director, path(contract), "{}", "Authorization", authorization, "DPoP", proof)
			.statusCode();
	}

	private static String path(String contract) {
		return "/rpc/%s/v1/who".formatted(contract);
	}

	private String overRpc(ConfigurableApplicationContext director) {
		try {
			return Tokens.as(this.token, director.getBean(RpcClientFactory.class).create(Remote.class)::who);
		}
		catch (RpcException ex) {
			return ex.status().name();
		}
	}

	@Test
	@Tag("slow")
	void tokenWhoseProofSpringSecurityHasVerifiedIsAcceptedAndRelayed() throws Exception {
		ConfigurableApplicationContext director = start(ResourceServer.class,
				"rpcnet.security.dpop-without-proof=rpc-only");
		for (String contract : CONTRACTS) {
			assertThat(post(director, contract, "DPoP " + this.token, proof(Requests.uri(director, path(contract)))))
				.isEqualTo(200);
			assertThat(post(director, contract, "DPoP " + this.token, null)).isEqualTo(401);
		}
	}

	@Test
	void byDefaultTokenWithoutProofIsRejected() {
		assertOutcomes(start(Application.class, "rpcnet.http.anonymous=dpop.Remote"), 401, "UNAUTHENTICATED");
	}

	@ParameterizedTest
	@Tag("slow")
	@CsvSource({ "accept,200,ada", "rpc-only,401,ada" })
	void propertyDecidesEverywhere(String value, int status, String overRpc) {
		assertOutcomes(start(Application.class, "rpcnet.security.dpop-without-proof=" + value), status, overRpc);
	}

	private void assertOutcomes(ConfigurableApplicationContext director, int status, String overRpc) {
		// The second time, the token is cached
		for (int i = 0; i < 2; i++) {
			assertThat(overRpc(director)).isEqualTo(overRpc);
			assertThat(CONTRACTS).map((contract) -> post(director, contract, "Bearer " + this.token, null))
				.containsOnly(status);
			assertThat(CONTRACTS).map((contract) -> post(director, contract, "DPoP " + this.token, "forged"))
				.containsOnly(401);
		}
	}

	private String proof(URI target) throws Exception {
		byte[] hash = MessageDigest.getInstance("SHA-256").digest(this.token.getBytes(StandardCharsets.US_ASCII));
		SignedJWT proof = new SignedJWT(
				new JWSHeader.Builder(JWSAlgorithm.ES256).type(new JOSEObjectType("dpop+jwt"))
					.jwk(this.key.toPublicJWK())
					.build(),
				new JWTClaimsSet.Builder().jwtID(UUID.randomUUID().toString())
					.issueTime(new Date())
					.claim("htm", "POST")
					.claim("htu", target.toString())
					.claim("ath", Base64URL.encode(hash).toString())
					.build());
		proof.sign(new ECDSASigner(this.key));
		return proof.serialize();
	}

	@RpcContract(name = "dpop.Remote")
	interface Remote {

		String who();

	}

	@RpcService
	static class RemoteService implements Remote {

		@Override
		public String who() {
			return RpcContext.current().principal().getName();
		}

	}

	@RpcService
	@RpcContract(name = "dpop.Local")
	public static class LocalService {

		@RpcClient
		Remote remote;

		public String who() {
			return this.remote.who();
		}

	}

	@EnableAutoConfiguration
	@Import(Tokens.class)
	static class Application {

	}

	@EnableWebSecurity
	static class ResourceServer {

		@Bean
		SecurityFilterChain chain(HttpSecurity http) {
			return http.csrf((csrf) -> csrf.disable())
				.authorizeHttpRequests((requests) -> requests.anyRequest().authenticated())
				.oauth2ResourceServer((server) -> server.jwt(Customizer.withDefaults()).dPoP(Customizer.withDefaults()))
				.build();
		}

	}

}
