package io.rpcnet.internal.http;

import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.util.StringUtils;

import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.http.catalog.HttpRejection;
import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.TraceParent;

/**
 * What the gateway uses of a request besides its body. It is copied, because a servlet
 * container reuses its request objects.
 *
 * @param method the HTTP method
 * @param contextPath the part of the path before the application's own
 * @param segments the decoded path segments after the base path
 * @param query the undecoded query string, or null
 * @param peer the address of the client
 * @param contentLength the declared size of the body, or -1 if it is unknown
 * @param contentType the {@code Content-Type} header, or null
 * @param contentEncoding the {@code Content-Encoding} header, or null
 * @param timeout the {@code Rpcnet-Timeout} header, or null
 * @param token the bearer token, or null
 * @param dpop whether the {@code Authorization} header has the scheme {@code DPoP}
 * @param trace the span of the request, or null if it is not traced
 * @param entries the metadata entries that its headers give, by MIME type
 * @param ambiguousHeader a mapped header that has different values, or null
 * @param chunked whether it has a {@code Transfer-Encoding}
 */
public record RequestHead(String method, String contextPath, List<String> segments, @Nullable String query,
		SocketAddress peer, long contentLength, @Nullable String contentType, @Nullable String contentEncoding,
		@Nullable String timeout, @Nullable BearerToken token, boolean dpop, @Nullable TraceParent trace,
		Map<String, String> entries, @Nullable String ambiguousHeader, boolean chunked) {

	static final String TIMEOUT_HEADER = "Rpcnet-Timeout";

	private static final Pattern MILLIS = Pattern.compile("[0-9]{1,18}");

	private static final Set<String> FORMATS = Set.of(PayloadCodecs.JSON);

	/**
	 * Check that the body is declared as JSON. No HTML form can send such a request.
	 * @throws HttpRejection if it is not
	 */
	void requireJson() {
		if (!isJson(this.contentType)) {
			throw new HttpRejection(HttpStatus.UNSUPPORTED_MEDIA_TYPE, "The header 'Content-Type: application/json' "
					+ "is required, even without arguments. The charset must be UTF-8.");
		}
		if (this.contentEncoding != null && !this.contentEncoding.equalsIgnoreCase("identity")) {
			throw new HttpRejection(HttpStatus.UNSUPPORTED_MEDIA_TYPE,
					"Compressed requests are not supported: send the body without a Content-Encoding.");
		}
	}

	private static boolean isJson(@Nullable String type) {
		try {
			return type != null && (type.equals(PayloadCodecs.JSON) || PayloadCodecs.find(type, FORMATS) != null);
		}
		catch (IllegalArgumentException ex) {
			// The charset is not UTF-8
			return false;
		}
	}

	/**
	 * Check that no input would be lost: an argument in the query string, or a second
	 * value of a mapped header. Other query parameters may be meant for a proxy or a
	 * filter.
	 * @param names the names of the method's parameters
	 * @throws HttpRejection if some would
	 */
	void requireNoLostInput(Set<String> names) {
		if (this.ambiguousHeader != null) {
			throw new HttpRejection(HttpStatus.BAD_REQUEST,
					"The header %s has several values, but must have only one.".formatted(this.ambiguousHeader));
		}
		for (String parameter : StringUtils.delimitedListToStringArray(this.query, "&")) {
			String name = parameter.split("=", 2)[0];
			if (names.contains(name)) {
				throw new HttpRejection(HttpStatus.BAD_REQUEST,
						"The argument '%s' must be in the JSON body, not in the query string.".formatted(name));
			}
		}
	}

	/**
	 * Return the timeout that the caller has set, or null.
	 * @throws HttpRejection if the header is malformed
	 */
	@Nullable Duration requestedTimeout() {
		if (this.timeout == null) {
			return null;
		}
		if (!MILLIS.matcher(this.timeout).matches()) {
			throw new HttpRejection(HttpStatus.BAD_REQUEST,
					"The header %s must be a whole number of milliseconds, such as 2500.".formatted(TIMEOUT_HEADER));
		}
		return Duration.ofMillis(Math.min(Long.parseLong(this.timeout), Integer.MAX_VALUE));
	}

}
