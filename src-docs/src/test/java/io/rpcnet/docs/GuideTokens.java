package io.rpcnet.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;

/**
 * The tokens of the issuer that the guide's settings name, whose public key is a file
 * beside the certificates.
 */
public final class GuideTokens {

	static final String PUBLIC_KEY = "issuer.pem";

	private static final String PRIVATE_KEY = "issuer.json";

	private GuideTokens() {
	}

	static void write(Path directory) throws IOException, JOSEException {
		RSAKey key = new RSAKeyGenerator(2048).generate();
		Files.writeString(directory.resolve(PRIVATE_KEY), key.toJSONString());
		Files.writeString(directory.resolve(PUBLIC_KEY), "-----BEGIN PUBLIC KEY-----\n%s\n-----END PUBLIC KEY-----\n"
			.formatted(Base64.getMimeEncoder().encodeToString(key.toRSAPublicKey().getEncoded())));
	}

	/**
	 * Make a token.
	 * @param server has the issuer's key
	 * @param subject whom it names
	 * @param permissions what it permits
	 * @return the token, valid for an hour
	 */
	public static String token(GuideApplication server, String subject, String... permissions) {
		return token(server, subject, Duration.ofHours(1), permissions);
	}

	/**
	 * Make a token that ends soon.
	 * @param server has the issuer's key
	 * @param subject whom it names
	 * @param life how long it is valid
	 * @param permissions what it permits
	 * @return the token
	 */
	public static String token(GuideApplication server, String subject, Duration life, String... permissions) {
		JWTClaimsSet claims = new JWTClaimsSet.Builder().issuer("https://id.example.com/shop")
			.audience("shop")
			.subject(subject)
			.claim("scope", String.join(" ", permissions))
			.expirationTime(Date.from(Instant.now().plus(life)))
			.build();
		try {
			SignedJWT token = new SignedJWT(new JWSHeader(JWSAlgorithm.RS256), claims);
			token.sign(new RSASSASigner(
					JWK.parse(Files.readString(server.certificates().resolve(PRIVATE_KEY))).toRSAKey()));
			return token.serialize();
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

}
