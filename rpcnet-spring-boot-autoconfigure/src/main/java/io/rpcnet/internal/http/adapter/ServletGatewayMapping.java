package io.rpcnet.internal.http.adapter;

import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.server.RequestPath;
import org.springframework.util.ClassUtils;
import org.springframework.web.cors.CorsConfigurationSource;
import org.springframework.web.filter.ServerHttpObservationFilter;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerExecutionChain;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.function.support.RouterFunctionMapping;
import org.springframework.web.servlet.handler.AbstractHandlerMapping;
import org.springframework.web.servlet.handler.WebRequestHandlerInterceptorAdapter;
import org.springframework.web.servlet.mvc.method.RequestMappingInfoHandlerMapping;
import org.springframework.web.util.ServletRequestPathUtils;
import org.springframework.web.util.pattern.PathPattern;

import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.http.RequestHeadReader;
import io.rpcnet.internal.http.catalog.HttpSettings;
import io.rpcnet.internal.http.catalog.OfferedContracts;
import io.rpcnet.internal.server.route.RouteTable;

/**
 * Maps the requests of Spring MVC under the base path to the
 * {@link ServletGatewayAdapter}. Unlike a router function, this mapping does not parse
 * the headers of the application's other requests, and is not subject to its API
 * versioning.
 */
public final class ServletGatewayMapping extends AbstractHandlerMapping {

	private final RequestHeadReader heads;

	private final ControllerPaths paths;

	private final ObjectProvider<RequestMappingInfoHandlerMapping> controllers;

	private final ObjectProvider<RouterFunctionMapping> routers;

	private final Map<List<String>, Handler> handlers = new HashMap<>();

	/** For forwarded calls, the OpenAPI document, and requests that name no method. */
	private final Handler other;

	/**
	 * Create the mapping.
	 * @param configured a mapping of Spring MVC, whose CORS configuration and
	 * interceptors also apply to calls; null if there is none
	 */
	public ServletGatewayMapping(HttpSettings settings, OfferedContracts contracts, RouteTable routes,
			RequestHeadReader heads, ServletGatewayAdapter adapter, @Nullable AbstractHandlerMapping configured,
			ObjectProvider<RequestMappingInfoHandlerMapping> controllers,
			ObjectProvider<RouterFunctionMapping> routers) {
		this.controllers = controllers;
		this.routers = routers;
		this.heads = heads;
		this.paths = new ControllerPaths(settings, contracts, heads, this::controllerPatterns);
		this.other = new Handler(adapter, ClassUtils.getMethod(ServletGatewayAdapter.class, "handle",
				HttpServletRequest.class, HttpServletResponse.class, Object.class));
		routes.contracts()
			.stream()
			.filter((contract) -> settings.offers(contract.name()))
			.forEach((contract) -> addHandlers(contract, routes));
		// Before router functions and controllers, which may have a mapping for all paths
		setOrder(-2);
		if (configured != null) {
			CorsConfigurationSource cors = configured.getCorsConfigurationSource();
			if (cors != null) {
				setCorsConfigurationSource(cors);
			}
			HandlerInterceptor[] interceptors = configured.getAdaptedInterceptors();
			if (interceptors != null) {
				setInterceptors(Stream.of(interceptors).filter((each) -> !isOpenInView(each)).toArray());
			}
		}
	}

	// A service must behave as it does over RSocket. With an open session, it would save
	// the changes to entities that are otherwise detached, and a stream would keep
	// its connection
	private static boolean isOpenInView(HandlerInterceptor interceptor) {
		Object wrapped = (interceptor instanceof WebRequestHandlerInterceptorAdapter)
				? new DirectFieldAccessor(interceptor).getPropertyValue("requestInterceptor") : null;
		return wrapped != null && wrapped.getClass().getSimpleName().equals("OpenEntityManagerInViewInterceptor");
	}

	@Override
	protected HandlerExecutionChain getHandlerExecutionChain(Object handler, HttpServletRequest request) {
		HandlerExecutionChain chain = super.getHandlerExecutionChain(handler, request);
		return (ServletGatewayAdapter.findStarted(request) == null) ? chain : new HandlerExecutionChain(handler,
				chain.getInterceptorList().stream().<HandlerInterceptor>map(RepeatedInterceptor::new).toList());
	}

	private void addHandlers(Contract contract, RouteTable routes) {
		for (ContractMethod method : contract.methods()) {
			this.handlers.put(List.of(contract.name(), "v" + contract.version(), method.name()),
					new Handler(routes.service(contract),
							AopUtils.getMostSpecificMethod(method.javaMethod(), routes.serviceType(contract))));
		}
	}

	private Stream<PathPattern> controllerPatterns() {
		return this.controllers.stream(ObjectProvider.UNFILTERED)
			.flatMap((mapping) -> mapping.getHandlerMethods().keySet().stream())
			.flatMap((mapping) -> Stream.ofNullable(mapping.getPathPatternsCondition()))
			.flatMap((condition) -> condition.getPatterns().stream());
	}

	@Override
	protected void detectMappedInterceptors(List<HandlerInterceptor> mappedInterceptors) {
		// The configured mapping has already detected them
	}

	@Override
	protected @Nullable Object getHandlerInternal(HttpServletRequest request) {
		RequestPath path = ServletRequestPathUtils.getParsedRequestPath(request);
		if (!this.paths.isLeftToGateway(path)) {
			return null;
		}
		Handler own = this.handlers.get(this.heads.segments(path));
		if (own == null && !this.paths.isOffered(path) && hasRoute(request)) {
			return null;
		}
		initLookupPath(request);
		String pattern = this.paths.base().getPatternString();
		request.setAttribute(BEST_MATCHING_PATTERN_ATTRIBUTE, pattern);
		request.setAttribute(URI_TEMPLATE_VARIABLES_ATTRIBUTE, Map.of());
		ServerHttpObservationFilter.findObservationContext(request)
			.ifPresent((context) -> context.setPathPattern(pattern));
		return (own != null) ? own : this.other;
	}

	private boolean hasRoute(HttpServletRequest request) {
		try {
			return this.routers.stream(ObjectProvider.UNFILTERED)
				.flatMap((mapping) -> Stream.ofNullable(mapping.getRouterFunction()))
				.anyMatch((routes) -> routes.route(ServerRequest.create(request, List.of())).isPresent());
		}
		catch (RuntimeException ex) {
			// The route needs more from its mapping, such as the API version
			return true;
		}
	}

	/**
	 * What interceptors see as the handler. Many of them skip any other type, or look for
	 * annotations of the method.
	 */
	static final class Handler extends HandlerMethod {

		private Handler(Object bean, Method method) {
			super(bean, method);
		}

	}

}
