package io.rpcnet.internal.http.adapter;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

import io.micrometer.observation.contextpropagation.ObservationThreadLocalAccessor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.RequestPath;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.observation.ServerRequestObservationContext;
import org.springframework.web.cors.CorsConfiguration;
import org.springframework.web.reactive.config.CorsRegistry;
import org.springframework.web.reactive.config.WebFluxConfigurer;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.support.RouterFunctionMapping;
import org.springframework.web.reactive.handler.AbstractHandlerMapping;
import org.springframework.web.reactive.result.method.RequestMappingInfoHandlerMapping;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebHandler;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

import io.rpcnet.internal.http.HttpGateway;
import io.rpcnet.internal.http.RequestHead;
import io.rpcnet.internal.http.RequestHeadReader;
import io.rpcnet.internal.http.catalog.HttpSettings;
import io.rpcnet.internal.http.catalog.OfferedContracts;

/**
 * Passes the requests of Spring WebFlux under the base path to the {@link HttpGateway}.
 * Unlike a router function, this mapping is not subject to the application's API
 * versioning.
 */
public final class ReactiveGatewayMapping extends AbstractHandlerMapping {

	private static final SocketAddress UNKNOWN_PEER = InetSocketAddress.createUnresolved("unknown", 0);

	private final HttpGateway gateway;

	private final RequestHeadReader heads;

	private final ControllerPaths paths;

	private final Predicate<ServerWebExchange> ownServer;

	private final ObjectProvider<RouterFunctionMapping> routers;

	private final Mono<WebHandler> handler = Mono.just(this::handle);

	/**
	 * Create the mapping.
	 * @param ownServer tests whether a request has arrived at the application's own web
	 * server. A separate management server inherits this mapping, but must not offer it
	 */
	public ReactiveGatewayMapping(HttpSettings settings, OfferedContracts contracts, HttpGateway gateway,
			RequestHeadReader heads, Predicate<ServerWebExchange> ownServer,
			ObjectProvider<RequestMappingInfoHandlerMapping> controllers, ObjectProvider<RouterFunctionMapping> routers,
			ObjectProvider<WebFluxConfigurer> configurers) {
		this.gateway = gateway;
		this.heads = heads;
		this.ownServer = ownServer;
		this.routers = routers;
		this.paths = new ControllerPaths(settings, contracts, heads,
				() -> controllers.stream(ObjectProvider.UNFILTERED)
					.flatMap((mapping) -> mapping.getHandlerMethods().keySet().stream())
					.flatMap((mapping) -> mapping.getPatternsCondition().getPatterns().stream()));
		// Before router functions and controllers, which may have a mapping for all paths
		setOrder(-2);
		CorsMappings cors = new CorsMappings();
		configurers.orderedStream().forEach((configurer) -> configurer.addCorsMappings(cors));
		setCorsConfigurations(cors.getCorsConfigurations());
	}

	@Override
	protected Mono<?> getHandlerInternal(ServerWebExchange exchange) {
		RequestPath path = exchange.getRequest().getPath();
		if (!this.ownServer.test(exchange) || !this.paths.isLeftToGateway(path)) {
			return Mono.empty();
		}
		return this.paths.isOffered(path) ? this.handler
				: hasRoute(exchange).flatMap((routed) -> routed ? Mono.empty() : this.handler);
	}

	private Mono<Boolean> hasRoute(ServerWebExchange exchange) {
		return Flux.fromStream(this.routers.stream(ObjectProvider.UNFILTERED))
			.mapNotNull(RouterFunctionMapping::getRouterFunction)
			.concatMap((routes) -> routes.route(ServerRequest.create(exchange, List.of())))
			.hasElements()
			// The route needs more from its mapping, such as the API version
			.onErrorReturn(true);
	}

	private Mono<Void> handle(ServerWebExchange exchange) {
		ServerRequestObservationContext.findCurrent(exchange.getAttributes())
			.ifPresent((context) -> context.setPathPattern(this.paths.base().getPatternString()));
		return Mono.deferContextual(
				(reactor) -> this.gateway.handle(new ReactiveExchange(exchange, head(exchange.getRequest(), reactor))));
	}

	private RequestHead head(ServerHttpRequest request, ContextView reactor) {
		HttpHeaders headers = request.getHeaders();
		return this.heads.read(request.getMethod().name(), request.getPath(), request.getURI().getRawQuery(),
				Objects.requireNonNullElse(request.getRemoteAddress(), UNKNOWN_PEER), headers.getContentLength(),
				headers::getOrEmpty, reactor.getOrDefault(ObservationThreadLocalAccessor.KEY, null));
	}

	/** The mappings of WebFlux do not reveal their CORS configuration. */
	private static final class CorsMappings extends CorsRegistry {

		@Override
		protected Map<String, CorsConfiguration> getCorsConfigurations() {
			return super.getCorsConfigurations();
		}

	}

}
