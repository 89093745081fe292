package io.rpcnet.internal.http;

import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.micrometer.observation.Observation;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.PathContainer;
import org.springframework.http.server.RequestPath;
import org.springframework.util.CollectionUtils;
import org.springframework.util.StringUtils;

import io.rpcnet.internal.http.catalog.HttpSettings;
import io.rpcnet.internal.observability.PropagatedTrace;
import io.rpcnet.internal.observability.TracePropagation;
import io.rpcnet.internal.wire.Baggage;
import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.TraceParent;

/**
 * Reads the {@link RequestHead} of requests under the base path.
 *
 * @param baseSegments the number of segments in the base path
 * @param metadataKeys the key of the metadata entry for each mapped header
 * @param traces finds the span of a request, or null without a tracer
 */
public record RequestHeadReader(int baseSegments, Map<String, String> metadataKeys, @Nullable TracePropagation traces) {

	private static final String BEARER = "Bearer ";

	private static final String DPOP = "DPoP ";

	private static final Pattern TRACE_PARENT = Pattern
		.compile("00-(\\p{XDigit}{32})-(\\p{XDigit}{16})-(\\p{XDigit}{2})");

	private static final String TRACE_STATE = "tracestate";

	/**
	 * Create a reader.
	 * @param traces finds the span of a request, or null without a tracer
	 */
	public RequestHeadReader(HttpSettings settings, @Nullable TracePropagation traces) {
		this(StringUtils.countOccurrencesOf(settings.path(), "/"), settings.properties().headers(), traces);
	}

	/**
	 * Read a request.
	 * @param query the undecoded query string, or null
	 * @param values returns the values of a header
	 * @param observation the observation of the request, or null
	 */
	public RequestHead read(String method, RequestPath path, @Nullable String query, SocketAddress peer,
			long contentLength, Function<String, List<String>> values, @Nullable Observation observation) {
		Function<String, @Nullable String> headers = (name) -> CollectionUtils.firstElement(values.apply(name));
		String authorization = headers.apply(HttpHeaders.AUTHORIZATION);
		// Without a span of this node, the caller's trace is passed on, as over RSocket
		PropagatedTrace own = (this.traces != null) ? this.traces.pass(observation) : null;
		return new RequestHead(method, path.contextPath().value(), segments(path), query, peer, contentLength,
				headers.apply(HttpHeaders.CONTENT_TYPE), headers.apply(HttpHeaders.CONTENT_ENCODING),
				headers.apply(RequestHead.TIMEOUT_HEADER), token(authorization),
				StringUtils.startsWithIgnoreCase(authorization, DPOP),
				(own != null) ? own.header() : parse(headers.apply("traceparent")), entries(headers),
				ambiguousHeader(values), headers.apply(HttpHeaders.TRANSFER_ENCODING) != null);
	}

	private @Nullable String ambiguousHeader(Function<String, List<String>> values) {
		for (String header : this.metadataKeys.keySet()) {
			if (Set.copyOf(values.apply(header)).size() > 1) {
				return header;
			}
		}
		return null;
	}

	private Map<String, String> entries(Function<String, @Nullable String> headers) {
		String state = headers.apply(TRACE_STATE);
		if (state == null && this.metadataKeys.isEmpty()) {
			return Map.of();
		}
		Map<String, String> entries = new HashMap<>();
		this.metadataKeys.forEach((header, key) -> entries.computeIfAbsent(key, (absent) -> headers.apply(header)));
		if (state != null && parse(headers.apply("traceparent")) != null) {
			// Tracers drop an invalid state in the same way
			entries.computeIfAbsent(Baggage.MIME_TYPE,
					(absent) -> Baggage.encode(Map.of(TRACE_STATE, state), (name) -> {
					}));
		}
		return entries;
	}

	// Spring Security matches the same segments, so both see the same contract
	public List<String> segments(RequestPath path) {
		List<String> segments = new ArrayList<>();
		for (PathContainer.Element element : path.pathWithinApplication().elements()) {
			if (element instanceof PathContainer.PathSegment segment) {
				segments.add(segment.valueToMatch());
			}
		}
		// A matcher for the exact path would not cover a trailing or a double slash
		boolean regular = path.pathWithinApplication().elements().size() == 2 * segments.size();
		return regular ? segments.subList(this.baseSegments, segments.size()) : List.of();
	}

	private static @Nullable BearerToken token(@Nullable String authorization) {
		if (authorization == null || !authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
			return null;
		}
		String text = authorization.substring(BEARER.length()).strip();
		return text.isEmpty() ? null : BearerToken.of(text);
	}

	private static @Nullable TraceParent parse(@Nullable String header) {
		Matcher parts = (header != null) ? TRACE_PARENT.matcher(header) : null;
		TraceParent trace = (parts != null && parts.matches())
				? TraceParent.of(parts.group(1), parts.group(2), Integer.parseInt(parts.group(3), 16)) : null;
		return (trace != null && trace.isValid()) ? trace : null;
	}

}
