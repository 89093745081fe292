package io.rpcnet.internal.security;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.KeySourceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.JwtValidationException;
import org.springframework.util.StringUtils;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.log.Causes;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.settings.JwtProperties;

/**
 * Maps failures of the verification to what the caller receives. Messages of parsers are
 * left out, because they may quote the token.
 */
final class TokenFailures {

	private static final Logger logger = LoggerFactory.getLogger(TokenCallers.class);

	private static final WarningThrottle warnings = new WarningThrottle(logger);

	// The only message of Spring Security that is about the properties and never has a
	// token
	private static final Pattern OTHER_ISSUER = Pattern.compile("The Issuer \"(.*)\" provided .* issuer \"(.*)\"");

	private static final int LONGEST_REASON = 500;

	private TokenFailures() {
	}

	/**
	 * Return the failure for the caller: UNAUTHENTICATED if the token is not valid, and
	 * UNAVAILABLE if it cannot be verified now.
	 */
	static RpcException map(Throwable failure) {
		if (failure instanceof RpcException known) {
			return known;
		}
		if (failure instanceof JwtValidationException invalid) {
			String reasons = invalid.getErrors()
				.stream()
				.map(OAuth2Error::getDescription)
				.distinct()
				.collect(Collectors.joining("; "));
			return new RpcException(RpcStatus.UNAUTHENTICATED,
					"The token is not accepted: %s.".formatted(Printable.text(reasons)));
		}
		if (failure instanceof BadJwtException || doesNotFitItsKey(failure)) {
			return new RpcException(RpcStatus.UNAUTHENTICATED,
					"The token is not accepted: it is not a signed JWT, or was "
							+ "not signed with one of the issuer's keys.");
		}
		warnings.warn("Tokens cannot be verified, because {} failed: {}", "fetching the issuer's keys",
				reason(failure));
		logger.debug("Tokens cannot be verified: {}", failure.getClass().getName());
		return new RpcException(RpcStatus.UNAVAILABLE,
				"The token cannot be verified now: the issuer's keys are not available.");
	}

	// Spring Security reports this as a failure of the server, and any caller can cause
	// it
	private static boolean doesNotFitItsKey(Throwable failure) {
		return Causes.include(failure, JOSEException.class) && !Causes.include(failure, KeySourceException.class);
	}

	private static String reason(Throwable failure) {
		return Causes.of(failure)
			.map((cause) -> OTHER_ISSUER.matcher(String.valueOf(cause.getMessage())))
			.filter(Matcher::matches)
			.findFirst()
			.map((names) -> ("'%s.issuer-uri' is '%s', but the metadata at that URL declares the issuer "
					+ "'%s'. Use exactly this value, including any trailing slash")
				.formatted(JwtProperties.PREFIX, names.group(2), names.group(1)))
			.map((reason) -> StringUtils.truncate(reason, LONGEST_REASON))
			.orElse(failure.getClass().getSimpleName());
	}

}
