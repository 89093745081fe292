package io.rpcnet.benchmarks.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;

/**
 * The tokens for calls of one run, and the key that verifies them.
 *
 * @param directory the directory with their files
 */
public record Token(Path directory) {

	private static final String PERMISSION = "echo";

	private static final int USERS = 100;

	/** As many as make the token of a user 1.2 KB long. */
	private static final List<String> GROUPS = IntStream.range(10, 35)
		.mapToObj("department-%d-read"::formatted)
		.toList();

	static void make(Path directory) throws IOException, JOSEException {
		RSAKey key = new RSAKeyGenerator(2048).generate();
		JWSSigner signer = new RSASSASigner(key);
		List<String> users = new ArrayList<>();
		for (int i = 0; i < USERS; i++) {
			users.add(sign(new JWTClaimsSet.Builder().subject(UUID.randomUUID().toString())
				.jwtID(UUID.randomUUID().toString())
				.claim("groups", GROUPS), signer));
		}
		Token made = new Token(directory);
		Files.writeString(made.file(), sign(new JWTClaimsSet.Builder().subject("benchmark"), signer));
		Files.write(made.users(), users);
		Files.writeString(made.key(), "-----BEGIN PUBLIC KEY-----\n%s\n-----END PUBLIC KEY-----\n"
			.formatted(Base64.getMimeEncoder().encodeToString(key.toRSAPublicKey().getEncoded())));
	}

	private static String sign(JWTClaimsSet.Builder claims, JWSSigner signer) throws JOSEException {
		SignedJWT token = new SignedJWT(new JWSHeader(JWSAlgorithm.RS256),
				claims.claim("permissions", List.of(PERMISSION))
					.expirationTime(Date.from(Instant.now().plus(Duration.ofDays(1))))
					.build());
		token.sign(signer);
		return token.serialize();
	}

	void delete() throws IOException {
		Files.deleteIfExists(users());
		Files.deleteIfExists(file());
		Files.deleteIfExists(key());
	}

	private Path file() {
		return this.directory.resolve("token");
	}

	private Path users() {
		return this.directory.resolve("user-tokens");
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

	/**
	 * Return the tokens that a client relays.
	 * @return one token for each user
	 * @throws IOException if they cannot be read
	 */
	public List<String> ofUsers() throws IOException {
		return Files.readAllLines(users());
	}

}
