package io.rpcnet.internal.jwt;

import java.lang.reflect.Proxy;
import java.security.cert.X509Certificate;
import java.text.ParseException;

import com.nimbusds.jwt.JWTParser;
import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtValidationException;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import reactor.core.publisher.Mono;

/**
 * Verifies tokens with the application's own decoder. For a token that is bound to a
 * certificate, Spring Security's default check looks for the certificate in a servlet
 * request. This class provides such a request with the certificate of the connection.
 *
 * @param decoder the decoder
 */
record ApplicationDecoder(JwtDecoder decoder) implements TokenDecoder {

	@Override
	public Mono<Jwt> decode(String token, @Nullable X509Certificate certificate) {
		return Mono.fromCallable(() -> {
			try {
				return this.decoder.decode(token);
			}
			catch (JwtValidationException ex) {
				if (certificate == null || !isBound(token)) {
					throw ex;
				}
				return decodeWith(certificate, token);
			}
		});
	}

	private static boolean isBound(String token) {
		try {
			return JWTParser.parse(token).getJWTClaimsSet().getClaim("cnf") != null;
		}
		catch (ParseException ex) {
			return false;
		}
	}

	private Jwt decodeWith(X509Certificate certificate, String token) {
		RequestContextHolder.setRequestAttributes(request(certificate));
		try {
			return this.decoder.decode(token);
		}
		finally {
			RequestContextHolder.resetRequestAttributes();
		}
	}

	// Has nothing but the certificate
	private static RequestAttributes request(X509Certificate certificate) {
		X509Certificate[] certificates = { certificate };
		return (RequestAttributes) Proxy.newProxyInstance(ApplicationDecoder.class.getClassLoader(),
				new Class<?>[] { RequestAttributes.class },
				(proxy, method,
						arguments) -> (method.getName().equals("getAttribute")
								&& arguments[0].equals("jakarta.servlet.request.X509Certificate")) ? certificates
										: null);
	}

}
