package io.rpcnet.internal.credentials;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.internal.wire.BearerToken;

/**
 * Parses a bearer token as it stands in files and properties.
 *
 * @param token the token
 * @param end when it expires, or null if it has no expiry time
 * @see "RFC 6750, section 2.1; RFC 7519, section 4.1.4"
 */
public record TokenText(BearerToken token, @Nullable Instant end) {

	private static final JsonMapper json = JsonMapper.builder().build();

	private static final Pattern TOKEN = Pattern.compile("\\s*(?:(?i:Bearer)\\s+)?([A-Za-z0-9._~+/-]+=*)\\s*");

	/**
	 * Parse a token.
	 * @param text the token, which may have the prefix "Bearer" and white space around it
	 * @return the token
	 * @throws IllegalArgumentException if the text is not a token; the message does not
	 * contain the text
	 */
	public static TokenText read(String text) {
		Matcher matcher = TOKEN.matcher(text);
		if (!matcher.matches()) {
			throw new IllegalArgumentException(text.isBlank() ? "it is empty"
					: "it is not a bearer token, which may contain only letters, digits and . _ ~ + / - =");
		}
		return new TokenText(BearerToken.of(matcher.group(1)), end(matcher.group(1)));
	}

	private static @Nullable Instant end(String token) {
		String[] parts = token.split("\\.");
		if (parts.length != 3) {
			return null;
		}
		try {
			byte[] claims = Base64.getUrlDecoder().decode(parts[1].getBytes(StandardCharsets.US_ASCII));
			JsonNode end = json.readTree(claims).path("exp");
			return end.isNumber() ? Instant.ofEpochSecond(end.asLong()) : null;
		}
		catch (IllegalArgumentException | JacksonException ex) {
			// Not a JWT
			return null;
		}
	}

}
