package io.rpcnet.internal.security;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.KeySourceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.AuthenticationServiceException;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.JwtDecoderInitializationException;
import org.springframework.security.oauth2.jwt.JwtValidationException;
import org.springframework.util.StringUtils;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.log.Causes;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.settings.JwtProperties;
import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.MissingKeysException;

/**
 * Maps failures of the verification to what the caller receives. The caller gets no
 * message of a parser or of the application, and the log gets no token.
 */
public final class TokenFailures {

	private static final Logger logger = LoggerFactory.getLogger(TokenCallers.class);

	private static final WarningThrottle warnings = new WarningThrottle(logger);

	private static final WarningThrottle applicationWarnings = new WarningThrottle(logger);

	// The only message of Spring Security that is about the properties and
	// never has a token
	private static final Pattern OTHER_ISSUER = Pattern.compile("The Issuer \"(.*)\" provided .* issuer \"(.*)\"");

	/** The only sign by which Spring Security's reactive decoder reports missing keys. */
	private static final String NO_REACTIVE_KEYS = "Could not obtain the keys";

	private static final Pattern URL = Pattern.compile("https?://[^\\s\"']{1,500}");

	private static final int LONGEST_REASON = 500;

	private static final int LOGGED_FRAMES = 6;

	/** An encrypted JWT has five segments. */
	private static final int SEGMENTS = 5;

	private static final int SHORTEST_SEGMENT = 16;

	private TokenFailures() {
	}

	/**
	 * Map a failure of the decoder or of a validator: UNAUTHENTICATED if the token is not
	 * valid, and UNAVAILABLE if it cannot be verified now.
	 */
	static RpcException ofDecoder(Throwable failure, BearerToken token) {
		MissingKeysException missing = missingKeys(failure).orElse(null);
		if (missing != null) {
			warnings.warn("Tokens cannot be verified, because {} failed: {}",
					"fetching the issuer's keys" + (missing.address().isEmpty() ? "" : " from " + missing.address()),
					String.valueOf(missing.getMessage()));
			return new RpcException(RpcStatus.UNAVAILABLE,
					"The token cannot be verified now: the issuer's keys are not available.", missing);
		}
		if (failure instanceof JwtValidationException invalid) {
			String reasons = invalid.getErrors()
				.stream()
				.map((error) -> StringUtils.hasText(error.getDescription()) ? error.getDescription()
						: error.getErrorCode())
				.distinct()
				.collect(Collectors.joining("; "));
			return new RpcException(RpcStatus.UNAUTHENTICATED,
					"The token is not accepted: %s.".formatted(Printable.text(reasons)));
		}
		if (failure instanceof BadJwtException || doesNotFitItsKey(failure)) {
			if (logger.isDebugEnabled()) {
				logger.debug("A token was rejected by the JWT decoder: {}", Printable.text(describe(failure, token)));
			}
			return new RpcException(RpcStatus.UNAUTHENTICATED,
					"The token is not accepted: it is not a signed JWT, was not signed with one of the issuer's keys, "
							+ "needs its algorithm in '" + JwtProperties.PREFIX + ".jws-algorithms', "
							+ "or the application's decoder has rejected it.");
		}
		return ofApplication("the JWT decoder or a validator", failure, token);
	}

	/** Map a failure of the converter, which may look up the user of a valid token. */
	static RpcException ofConverter(Throwable failure, BearerToken token) {
		return (failure instanceof BadJwtException) ? rejectedByApplication()
				: ofApplication("the JWT converter", failure, token);
	}

	/** Map a failure of the introspector or of its converter. */
	public static RpcException ofIntrospection(Throwable failure, BearerToken token) {
		// The status of a call that the introspector has made is not about this token
		if (failure instanceof RpcException own && own.requestId() == null && rejectsToken(own)) {
			return own;
		}
		if (isRejection(failure)) {
			logger.debug("A token was rejected by introspection: {}", Printable.text(describe(failure, token)));
			return inactive();
		}
		warnings.warn("Tokens cannot be verified, because {} failed: {}", "introspection",
				describe(failure, token) + origin(failure));
		return introspectionUnavailable();
	}

	public static RpcException inactive() {
		return new RpcException(RpcStatus.UNAUTHENTICATED,
				"The token is not accepted: it is unknown, expired or revoked, or the application has rejected its user.");
	}

	public static RpcException introspectionUnavailable() {
		return new RpcException(RpcStatus.UNAVAILABLE,
				"The token cannot be verified now: the issuer is unavailable, or introspection has failed. See the log of the server for the cause.");
	}

	/** Return whether a token is invalid, as opposed to not verifiable now. */
	public static boolean rejectsToken(RpcException failure) {
		return failure.status() == RpcStatus.UNAUTHENTICATED || failure.status() == RpcStatus.PERMISSION_DENIED;
	}

	private static RpcException ofApplication(String part, Throwable failure, BearerToken token) {
		if (failure instanceof RpcException known) {
			return known;
		}
		if (failure instanceof RejectedExecutionException) {
			return overloaded();
		}
		if (isRejection(failure)) {
			logger.debug("A token was rejected by {}: {}", part, Printable.text(describe(failure, token)));
			return rejectedByApplication();
		}
		applicationWarnings.warn("Tokens cannot be verified, because {} failed: {}", part,
				describe(failure, token) + origin(failure));
		return new RpcException(RpcStatus.UNAVAILABLE,
				"The token cannot be verified now: see the log of the server for the cause.");
	}

	// Reactive decoders wrap the exceptions of validators
	private static boolean isRejection(Throwable failure) {
		return Causes.of(failure)
			.filter((cause) -> cause instanceof AuthenticationException || cause instanceof AccessDeniedException
					|| cause instanceof BadJwtException)
			.findFirst()
			.filter((cause) -> !(cause instanceof AuthenticationServiceException))
			.isPresent();
	}

	/** Return whether the decoder has failed to get the keys of the issuer. */
	static boolean lacksKeys(Throwable failure) {
		return !(failure instanceof RpcException) && !isRejection(failure)
				&& Causes.of(failure)
					.anyMatch((cause) -> cause instanceof MissingKeysException || cause instanceof KeySourceException
							|| cause instanceof JwtDecoderInitializationException
							|| NO_REACTIVE_KEYS.equals(cause.getMessage()));
	}

	/** Describe a failure to get the keys, without messages that may contain a token. */
	static Optional<MissingKeysException> missingKeys(Throwable failure) {
		if (failure instanceof MissingKeysException described && described.getCause() == null) {
			return Optional.of(described);
		}
		return lacksKeys(failure) ? Optional.of(new MissingKeysException(address(failure), reason(failure), null))
				: Optional.empty();
	}

	// Only the messages of its HTTP client show where the application's decoder looks
	private static String address(Throwable failure) {
		return (failure instanceof MissingKeysException missing) ? missing.address()
				: Causes.of(failure)
					.flatMap((cause) -> URL.matcher(String.valueOf(cause.getMessage())).results())
					.map(MatchResult::group)
					.findFirst()
					.orElse("");
	}

	static RpcException rejectedByApplication() {
		return new RpcException(RpcStatus.UNAUTHENTICATED,
				"The token is not accepted: the application has rejected the token or its user.");
	}

	public static RpcException overloaded() {
		return new RpcException(RpcStatus.RESOURCE_EXHAUSTED,
				"Too many tokens are waiting to be verified: try again later.");
	}

	private static String describe(Throwable failure, BearerToken token) {
		return Causes.of(UserCodeErrors.described(failure))
			.map((cause) -> StringUtils.truncate(withoutToken(cause.toString(), token), LONGEST_REASON))
			.collect(Collectors.joining(", caused by "));
	}

	// The logger must not get the exception, whose message may contain the token
	private static String origin(Throwable failure) {
		return Stream
			.of(Causes.of(UserCodeErrors.described(failure)).reduce(failure, (outer, cause) -> cause).getStackTrace())
			.limit(LOGGED_FRAMES)
			.map((frame) -> ", at " + frame)
			.collect(Collectors.joining());
	}

	// A parser may also quote only one segment, and an HTTP client the encoded form
	private static String withoutToken(String message, BearerToken token) {
		String text = message.replace(token.reveal(), "(token)")
			.replace(URLEncoder.encode(token.reveal(), StandardCharsets.UTF_8), "(token)");
		for (String segment : token.reveal().split("\\.", SEGMENTS)) {
			text = (segment.length() >= SHORTEST_SEGMENT) ? text.replace(segment, "(token)") : text;
		}
		return text;
	}

	// Spring Security reports this as a failure of the server, and any
	// caller can cause it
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
			.orElse(NestedExceptionUtils.getMostSpecificCause(failure).getClass().getSimpleName());
	}

}
