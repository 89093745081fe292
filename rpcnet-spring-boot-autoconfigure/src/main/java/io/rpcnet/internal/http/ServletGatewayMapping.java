package io.rpcnet.internal.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;

import io.netty.util.NetUtil;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.web.HttpRequestHandler;
import org.springframework.web.cors.CorsConfigurationSource;
import org.springframework.web.filter.ServerHttpObservationFilter;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.handler.AbstractHandlerMapping;
import org.springframework.web.util.ServletRequestPathUtils;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

/**
 * Passes the requests of Spring MVC under the base path to the {@link HttpGateway}.
 * Unlike a router function, this mapping does not parse the headers of the application's
 * other requests.
 */
public final class ServletGatewayMapping extends AbstractHandlerMapping {

	private final PathPattern pattern;

	private final HttpGateway gateway;

	private final RequestHeadReader heads;

	private final HttpRequestHandler handler = (request, response) -> handle(request);

	/**
	 * Create the mapping.
	 * @param configured a mapping of Spring MVC, whose CORS configuration and
	 * interceptors also apply to calls; null if there is none
	 */
	public ServletGatewayMapping(HttpSettings settings, HttpGateway gateway, RequestHeadReader heads,
			@Nullable AbstractHandlerMapping configured) {
		this.pattern = PathPatternParser.defaultInstance.parse(settings.path() + "/**");
		this.gateway = gateway;
		this.heads = heads;
		// Before the controllers, which may have a mapping for all paths
		setOrder(-1);
		if (configured != null) {
			CorsConfigurationSource cors = configured.getCorsConfigurationSource();
			if (cors != null) {
				setCorsConfigurationSource(cors);
			}
			HandlerInterceptor[] interceptors = configured.getAdaptedInterceptors();
			if (interceptors != null) {
				setInterceptors((Object[]) interceptors);
			}
		}
	}

	@Override
	protected void detectMappedInterceptors(List<HandlerInterceptor> mappedInterceptors) {
		// The configured mapping has already detected them
	}

	@Override
	protected @Nullable Object getHandlerInternal(HttpServletRequest request) {
		if (!this.pattern.matches(ServletRequestPathUtils.getParsedRequestPath(request).pathWithinApplication())) {
			return null;
		}
		initLookupPath(request);
		ServerHttpObservationFilter.findObservationContext(request)
			.ifPresent((context) -> context.setPathPattern(this.pattern.getPatternString()));
		return this.handler;
	}

	private void handle(HttpServletRequest request) throws IOException {
		// The tracer finds the span of the request on this thread
		RequestHead head = this.heads.read(request.getMethod(), ServletRequestPathUtils.getParsedRequestPath(request),
				request.getQueryString(), peer(request), request.getContentLengthLong(), request::getHeader, null);
		ServletExchange.start(request, head, this.gateway);
	}

	// With forwarded headers, the address may be any text, which must not be looked up
	private static SocketAddress peer(HttpServletRequest request) {
		String host = String.valueOf(request.getRemoteAddr());
		InetAddress address = NetUtil.createInetAddressFromIpAddressString(host);
		int port = request.getRemotePort() & 0xFFFF;
		return (address != null) ? new InetSocketAddress(address, port)
				: InetSocketAddress.createUnresolved(host, port);
	}

}
