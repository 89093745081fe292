package io.rpcnet.internal.http;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;

import io.netty.util.NetUtil;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.web.servlet.function.RequestPredicates;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.function.ServerResponse;

/**
 * Passes the requests of Spring MVC to the {@link HttpGateway}.
 */
public final class ServletRoutes {

	private ServletRoutes() {
	}

	/**
	 * Create the route of all requests under the base path.
	 */
	public static RouterFunction<ServerResponse> of(HttpSettings settings, HttpGateway gateway,
			RequestHeadReader heads) {
		return RouterFunctions.route(RequestPredicates.path(settings.path() + "/**"), (routed) -> {
			RequestHead head = head(routed, heads);
			return ServerResponse.ok().build((request, response) -> {
				ServletExchange.start(request, head, gateway);
				return null;
			});
		});
	}

	private static RequestHead head(ServerRequest routed, RequestHeadReader heads) {
		HttpServletRequest request = routed.servletRequest();
		// The tracer finds the span of the request on this thread
		return heads.read(request.getMethod(), routed.requestPath(), peer(request), request.getContentLengthLong(),
				request::getHeader, null);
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
