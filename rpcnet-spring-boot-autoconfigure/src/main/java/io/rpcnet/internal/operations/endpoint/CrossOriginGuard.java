package io.rpcnet.internal.operations.endpoint;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Set;

import io.netty.util.NetUtil;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpRequest;
import org.springframework.web.cors.CorsConfiguration;
import org.springframework.web.util.UriComponents;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * Rejects requests from web pages of other origins. A browser sends a simple POST for any
 * page to every address that it can reach, with the credentials that it has stored for
 * that address.
 *
 * @param cors the origins that may use the actuator, or null for none
 * @see <a href="https://www.w3.org/TR/fetch-metadata/">Fetch Metadata Request Headers</a>
 */
public record CrossOriginGuard(@Nullable CorsConfiguration cors) {

	// Excludes "same-site": pages on other ports or subdomains may belong to anybody
	private static final Set<String> TRUSTED_SITES = Set.of("same-origin", "none");

	private static final Set<String> FRAMES = Set.of("iframe", "frame", "fencedframe", "object", "embed");

	private static final String UNKNOWN_NAME = "A web page from '%s' is not allowed to make this request, "
			+ "because its host name is not "
			+ "a known name of this node. If the name belongs to this node, add the origin of the "
			+ "page to 'management.endpoints.web.cors.allowed-origins'.";

	private static final String CLOUD_FOUNDRY = "/cloudfoundryapplication/";

	/**
	 * Return why a request must not change anything.
	 * @param request the request
	 * @return the reason, written for the operator, or null if the request is allowed
	 */
	@Nullable String rejection(HttpRequest request) {
		HttpHeaders headers = request.getHeaders();
		String site = headers.getFirst("Sec-Fetch-Site");
		String origin = headers.getOrigin();
		if (isAllowed(origin) || isCloudFoundry(request)) {
			return null;
		}
		if (isOwnPageOrNone(site, origin, request.getURI())) {
			// Pages can set all headers that proxies send, but not this one
			InetSocketAddress address = headers.getHost();
			String host = (address != null) ? address.getHostString() : null;
			boolean ofPage = "same-origin".equals(site) || (site == null && origin != null);
			return (!ofPage || isOwnName(host) || isKnown(origin)) ? null : UNKNOWN_NAME.formatted(host);
		}
		return """
				A web page from %s is not allowed to make this request. To allow it, set \
				'management.endpoints.web.cors.allowed-origins' to the origin of the page, and \
				'management.endpoints.web.cors.allowed-methods' to 'GET,POST'. \
				If the page is served by this application through a proxy, set 'server.forward-headers-strategy' to 'native'."""
			.formatted((origin != null) ? "'" + origin + "'" : "another origin");
	}

	/**
	 * Return why a page of this node must not be shown. This check prevents DNS rebinding
	 * and clickjacking attacks.
	 * @param request the request for the page, or for what it shows
	 * @return the reason, or null if it may be shown
	 */
	@Nullable String concealment(HttpRequest request) {
		HttpHeaders headers = request.getHeaders();
		if (FRAMES.contains(String.valueOf(headers.getFirst("Sec-Fetch-Dest")))) {
			return "This page cannot be embedded in another page.";
		}
		InetSocketAddress address = headers.getHost();
		String host = (address != null) ? address.getHostString() : null;
		return (isOwnName(host) || isKnown("http://" + headers.getFirst(HttpHeaders.HOST))
				|| isKnown("https://" + headers.getFirst(HttpHeaders.HOST))) ? null : UNKNOWN_NAME.formatted(host);
	}

	// DNS rebinding needs a name that the attacker controls, which excludes addresses and
	// names without a dot
	private static boolean isOwnName(@Nullable String host) {
		return host == null || host.indexOf('.') < 0 || host.startsWith("[") || NetUtil.isValidIpV4Address(host)
				|| host.equalsIgnoreCase(MachineName.VALUE);
	}

	private boolean isKnown(@Nullable String origin) {
		return this.cors != null && this.cors.checkOrigin(origin) != null;
	}

	// Browsers set these headers, and pages cannot change them
	private static boolean isOwnPageOrNone(@Nullable String site, @Nullable String origin, URI address) {
		if (site != null) {
			return TRUSTED_SITES.contains(site);
		}
		return origin == null || isSame(origin, address);
	}

	private static boolean isSame(String origin, URI address) {
		try {
			UriComponents page = UriComponentsBuilder.fromUriString(origin).build();
			// Unlike URI, this parser accepts host names with an underscore
			UriComponents own = UriComponentsBuilder.fromUriString(address.toString()).build();
			return page.getHost() != null && page.getHost().equalsIgnoreCase(own.getHost())
					&& String.valueOf(page.getScheme()).equalsIgnoreCase(own.getScheme()) && port(page) == port(own);
		}
		catch (IllegalArgumentException ex) {
			return false;
		}
	}

	private static int port(UriComponents address) {
		if (address.getPort() != -1) {
			return address.getPort();
		}
		return "https".equalsIgnoreCase(address.getScheme()) ? 443 : 80;
	}

	private boolean isAllowed(@Nullable String origin) {
		return this.cors != null && isKnown(origin) && this.cors.checkHttpMethod(HttpMethod.POST) != null;
	}

	// The Cloud Foundry console is a page of another origin. Boot verifies a token with
	// each of its requests, and browsers never add such a token by themselves.
	private static boolean isCloudFoundry(HttpRequest request) {
		String authorization = request.getHeaders().getFirst(HttpHeaders.AUTHORIZATION);
		return authorization != null && authorization.regionMatches(true, 0, "bearer ", 0, 7)
				&& request.getURI().getPath().contains(CLOUD_FOUNDRY);
	}

	/**
	 * Looked up when a page first uses a name with a dot.
	 */
	private static final class MachineName {

		private static final String VALUE = find();

		private static String find() {
			try {
				return InetAddress.getLocalHost().getHostName();
			}
			catch (UnknownHostException ex) {
				return "";
			}
		}

	}

}
