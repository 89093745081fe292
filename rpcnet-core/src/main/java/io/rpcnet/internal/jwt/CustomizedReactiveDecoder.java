package io.rpcnet.internal.jwt;

import java.util.Collection;

import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.core.OAuth2TokenValidator;
import org.springframework.security.oauth2.core.OAuth2TokenValidatorResult;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.oauth2.jwt.JwtValidationException;
import org.springframework.security.oauth2.jwt.NimbusReactiveJwtDecoder;
import org.springframework.security.oauth2.jwt.NimbusReactiveJwtDecoder.JwkSetUriReactiveJwtDecoderBuilder;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.settings.JwtProperties;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.MissingKeysException;

/**
 * Creates decoders with the application's customizers of reactive decoders. Spring
 * Security then keeps the keys of the issuer until a token has an unknown key.
 */
final class CustomizedReactiveDecoder {

	private CustomizedReactiveDecoder() {
	}

	/**
	 * Create a decoder. It contacts the issuer when the first token arrives.
	 * @param properties where the keys are
	 * @param checks validates the claims
	 */
	static TokenDecoder decoder(JwtProperties properties, OAuth2TokenValidator<Jwt> checks,
			DecoderCustomizers customizers) {
		JwkSetUriReactiveJwtDecoderBuilder builder = (properties.jwkSetUri() != null)
				? NimbusReactiveJwtDecoder.withJwkSetUri(properties.jwkSetUri())
				: NimbusReactiveJwtDecoder.withIssuerLocation(String.valueOf(properties.issuerUri()));
		builder.jwsAlgorithms((algorithms) -> algorithms.addAll(IssuerDecoder.algorithms(properties.jwsAlgorithms())));
		customizers.customize(builder);
		NimbusReactiveJwtDecoder decoder = builder.build();
		decoder.setJwtValidator((token) -> OAuth2TokenValidatorResult.success());
		// The keys arrive on an event loop, which the application's checks must not block
		return (token, certificate) -> decoder.decode(token)
			.timeout(IssuerDecoder.READ_TIMEOUT, RpcScheduler.TIMERS.get())
			.onErrorMap((failure) -> !(failure instanceof JwtException),
					(failure) -> new MissingKeysException(properties.keysAddress(), null, failure))
			.flatMap((decoded) -> Mono.fromCallable(() -> check(decoded, checks))
				.subscribeOn(RpcScheduler.REQUESTS.get()));
	}

	private static Jwt check(Jwt token, OAuth2TokenValidator<Jwt> checks) {
		Collection<OAuth2Error> errors = checks.validate(token).getErrors();
		if (!errors.isEmpty()) {
			throw new JwtValidationException("The token is not valid", errors);
		}
		return token;
	}

}
