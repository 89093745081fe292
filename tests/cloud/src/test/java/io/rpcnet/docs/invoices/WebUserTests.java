package io.rpcnet.docs.invoices;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

import io.rpcnet.NodesExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the guide's example of a web request whose user reaches a service.
 */
@Tag("slow")
class WebUserTests {

	private static final String YAML = "file:../../src-docs/src/docs/yaml/";

	private static final String ISSUER = "--spring.config.import=" + YAML + "shop-issuer.yml";

	private static final String JWT = "--spring.security.oauth2.resourceserver.jwt.";

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withTls()
		.properties("server.address=127.0.0.1", "server.port=0", "rpcnet.client.wait-for-worker=1m",
				"rpcnet.client.timeout=1m");

	@Test
	void serviceChecksTheUserOfTheWebRequest() throws Exception {
		RSAKey key = new RSAKeyGenerator(2048).generate();
		// The address of the guide's issuer exists in no test: its key is in a file
		String noAddress = JWT + "issuer-uri=";
		String keyFile = JWT + "public-key-location=" + write(key).toUri();
		ConfigurableApplicationContext invoices = this.nodes.start(InvoiceApplication.class,
				this.nodes.certificate("invoices"), ISSUER, noAddress, keyFile);
		ConfigurableApplicationContext web = this.nodes.start(WebShop.class,
				this.nodes.certificate("web").andThen((builder) -> builder.web(WebApplicationType.SERVLET)),
				ISSUER + "," + YAML + "shop-relay.yml", noAddress, keyFile, NodesExtension.seed(invoices));
		assertThat(get(web, "ada", token(key, "ada")).body()).isEqualTo("[\"Invoice 1 for ada\"]");
		assertThat(get(web, "ada", token(key, "bob")).statusCode()).isEqualTo(403);
		assertThat(get(web, "ada", "invalid").statusCode()).isEqualTo(401);
	}

	private Path write(RSAKey key) throws Exception {
		String encoded = Base64.getMimeEncoder().encodeToString(key.toRSAPublicKey().getEncoded());
		return Files.writeString(this.nodes.newDirectory().resolve("issuer.pem"),
				"-----BEGIN PUBLIC KEY-----\n%s\n-----END PUBLIC KEY-----\n".formatted(encoded));
	}

	private static String token(RSAKey key, String user) throws Exception {
		JWTClaimsSet claims = new JWTClaimsSet.Builder().subject(user)
			.audience("shop")
			.expirationTime(Date.from(Instant.now().plusSeconds(3600)))
			.build();
		SignedJWT token = new SignedJWT(new JWSHeader(JWSAlgorithm.RS256), claims);
		token.sign(new RSASSASigner(key));
		return token.serialize();
	}

	private static HttpResponse<String> get(ConfigurableApplicationContext web, String customer, String token)
			throws Exception {
		String port = web.getEnvironment().getRequiredProperty("local.server.port");
		URI uri = URI.create("http://127.0.0.1:%s/customers/%s/invoices".formatted(port, customer));
		HttpRequest request = HttpRequest.newBuilder(uri).header("Authorization", "Bearer " + token).build();
		return HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
	}

	@EnableAutoConfiguration
	@Import(InvoiceController.class)
	static class WebShop {

	}

}
