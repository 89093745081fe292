package io.rpcnet.internal.jwt;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URI;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;

import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.SecurityContext;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.security.oauth2.core.OAuth2TokenValidator;
import org.springframework.security.oauth2.jose.jws.SignatureAlgorithm;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder.JwkSetUriJwtDecoderBuilder;
import org.springframework.web.client.RestTemplate;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.settings.JwtProperties;

/**
 * Creates decoders that verify tokens with the keys of one issuer.
 */
final class IssuerDecoder {

	private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

	static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

	private static final Duration FOREVER = Duration.ofMillis(Long.MAX_VALUE);

	private IssuerDecoder() {
	}

	/**
	 * Create a decoder with the key in a file.
	 * @param file the file
	 * @param checks validates the claims
	 * @throws FailureAnalyzedException if a property is not valid
	 */
	static TokenDecoder ofFile(JwtProperties properties, Resource file, OAuth2TokenValidator<Jwt> checks) {
		JwtDecoder decoder = decoder(only(read(file)), algorithms(properties.jwsAlgorithms()), checks);
		return (token, certificate) -> Mono.fromCallable(() -> decoder.decode(token));
	}

	/**
	 * Create a decoder that fetches the keys. It contacts the issuer when the first token
	 * arrives.
	 * @param properties where the keys are
	 * @param checks validates the claims
	 * @param customizers those of the application, which may change how the issuer is
	 * reached, for example
	 * @throws FailureAnalyzedException if a property is not valid
	 */
	static TokenDecoder ofAddress(JwtProperties properties, OAuth2TokenValidator<Jwt> checks,
			DecoderCustomizers customizers) {
		String address = properties.keysAddress();
		requireUrl(address);
		Set<SignatureAlgorithm> allowed = algorithms(properties.jwsAlgorithms());
		IssuerKeysCache keys = new IssuerKeysCache(System::currentTimeMillis);
		// Requests the metadata of the issuer, unless the address of its keys is set
		Callable<JwtDecoder> factory = () -> {
			JwkSetUriJwtDecoderBuilder builder = (properties.jwkSetUri() != null)
					? NimbusJwtDecoder.withJwkSetUri(address) : NimbusJwtDecoder.withIssuerLocation(address);
			builder.restOperations(http()).cache(keys).jwsAlgorithms((algorithms) -> algorithms.addAll(allowed));
			customizers.customize(builder);
			NimbusJwtDecoder built = keys.withKeys(builder::build);
			built.setJwtValidator(checks);
			return built;
		};
		IssuerRequests<JwtDecoder> metadata = new IssuerRequests<>(System::currentTimeMillis);
		return (token, certificate) -> Mono.fromCallable(() -> {
			JwtDecoder decoder = metadata.get(address, factory, FOREVER).await();
			return keys.withKeys(() -> decoder.decode(token));
		});
	}

	private static void requireUrl(String text) {
		try {
			URI.create(text).toURL();
		}
		catch (MalformedURLException | IllegalArgumentException ex) {
			throw new FailureAnalyzedException("The value '%s' under '%s' is not a valid issuer or JWK Set URL."
				.formatted(text, JwtProperties.PREFIX), "Use a URL such as https://issuer.example.com/path.");
		}
	}

	private static RestTemplate http() {
		SimpleClientHttpRequestFactory requests = new SimpleClientHttpRequestFactory();
		requests.setConnectTimeout(CONNECT_TIMEOUT);
		requests.setReadTimeout(READ_TIMEOUT);
		RestTemplate http = new RestTemplate(requests);
		http.getInterceptors().add((request, body, execution) -> BufferedResponse.of(execution.execute(request, body)));
		return http;
	}

	/**
	 * Create a decoder for tokens that are signed with a known key. It never blocks.
	 * @param issuer the name of the issuer in its tokens
	 */
	static JwtDecoder decoder(PublicKey key, String issuer) {
		return decoder(only(key), algorithms(List.of()), TokenChecks.of(issuer, List.of(), List.of()));
	}

	private static JwtDecoder decoder(JWKSource<SecurityContext> keys, Set<SignatureAlgorithm> allowed,
			OAuth2TokenValidator<Jwt> checks) {
		NimbusJwtDecoder decoder = NimbusJwtDecoder.withJwkSource(keys)
			.jwsAlgorithms((algorithms) -> algorithms.addAll(allowed))
			.build();
		decoder.setJwtValidator(checks);
		return decoder;
	}

	// Ignores the key id in the token: a key file has none
	private static JWKSource<SecurityContext> only(PublicKey key) {
		JWK jwk = (key instanceof RSAPublicKey rsa) ? new RSAKey.Builder(rsa).build()
				: new ECKey.Builder(Curve.forECParameterSpec(((ECPublicKey) key).getParams()), (ECPublicKey) key)
					.build();
		return (selector, context) -> selector.getMatcher().getKeyTypes().contains(jwk.getKeyType()) ? List.of(jwk)
				: List.of();
	}

	private static PublicKey read(Resource file) {
		try {
			return PublicKeyFile.read(file.getContentAsByteArray());
		}
		catch (IOException | IllegalArgumentException ex) {
			throw new FailureAnalyzedException(
					"The file '%s', named by '%s.public-key-location', cannot be used: %s"
						.formatted(file.getDescription(), JwtProperties.PREFIX, ex.getMessage()),
					"Use a PEM file with the issuer's public key, RSA or EC, or with its certificate.", ex);
		}
	}

	/**
	 * Return the accepted signature algorithms. Algorithms with a shared secret are never
	 * accepted: any node that can verify such a token could also sign one.
	 * @param names the names of the algorithms; empty for all
	 * @throws FailureAnalyzedException if a name is unknown
	 */
	static Set<SignatureAlgorithm> algorithms(List<String> names) {
		if (names.isEmpty()) {
			return EnumSet.allOf(SignatureAlgorithm.class);
		}
		Set<SignatureAlgorithm> algorithms = EnumSet.noneOf(SignatureAlgorithm.class);
		for (String name : names) {
			SignatureAlgorithm algorithm = SignatureAlgorithm.from(name);
			if (algorithm == null) {
				throw new FailureAnalyzedException("The value '%s' of '%s.jws-algorithms' is not a supported algorithm."
					.formatted(name, JwtProperties.PREFIX),
						"Use RS256, PS256 or ES256, or their variants with 384 or 512.");
			}
			algorithms.add(algorithm);
		}
		return algorithms;
	}

	/**
	 * A response of the issuer that has been read, and not far larger than any keys.
	 */
	private record BufferedResponse(HttpStatusCode getStatusCode, String getStatusText, HttpHeaders getHeaders,
			InputStream getBody) implements ClientHttpResponse {

		private static final int LARGEST = 1024 * 1024;

		private static BufferedResponse of(ClientHttpResponse response) throws IOException {
			InputStream body = response.getBody();
			byte[] content = body.readNBytes(LARGEST + 1);
			if (content.length > LARGEST) {
				// Spring would read the rest, which may have no end
				body.close();
				throw new IOException("The response is larger than %d bytes".formatted(LARGEST));
			}
			try (response) {
				return new BufferedResponse(response.getStatusCode(), response.getStatusText(), response.getHeaders(),
						new ByteArrayInputStream(content));
			}
		}

		@Override
		public void close() {
			// Done when it was read
		}

	}

}
