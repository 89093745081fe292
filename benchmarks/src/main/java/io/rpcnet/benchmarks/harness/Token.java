package io.rpcnet.benchmarks.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;

/**
 * A token for calls of one run, and the key that verifies it.
 *
 * @param directory the folder with both
 */
public record Token(Path directory) {

	private static final String PERMISSION = "echo";

	static void make(Path directory) throws IOException, JOSEException {
		RSAKey key = new RSAKeyGenerator(2048).generate();
		SignedJWT token = new SignedJWT(new JWSHeader(JWSAlgorithm.RS256),
				new JWTClaimsSet.Builder().subject("benchmark")
					.claim("permissions", List.of(PERMISSION))
					.expirationTime(Date.from(Instant.now().plus(Duration.ofDays(1))))
					.build());
		token.sign(new RSASSASigner(key));
		Token made = new Token(directory);
		Files.writeString(made.file(), token.serialize());
		Files.writeString(made.key(), "-----BEGIN PUBLIC KEY-----\n%s\n-----END PUBLIC KEY-----\n"
			.formatted(Base64.getMimeEncoder().encodeToString(key.toRSAPublicKey().getEncoded())));
	}

	void delete() throws IOException {
		Files.deleteIfExists(file());
		Files.deleteIfExists(key());
	}

	private Path file() {
		return this.directory.resolve("token");
	}

	private Path key() {
		return this.directory.resolve("token-key.pem");
	}

	/**
	 * Return what lets a server want the token.
	 * @return the settings
	 */
	public List<String> ofServer() {
		return List.of("--spring.security.oauth2.resourceserver.jwt.public-key-location=" + key().toUri(),
				"--rpcnet.security.contracts.[benchmarks.Echo].permissions=" + PERMISSION);
	}

	/**
	 * Return what lets a client send the token with SETUP.
	 * @return the settings
	 */
	public List<String> ofClient() {
		return List.of("--rpcnet.client.token.file=" + file());
	}

}
