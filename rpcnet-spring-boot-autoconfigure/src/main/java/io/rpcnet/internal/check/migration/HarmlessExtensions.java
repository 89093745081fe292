package io.rpcnet.internal.check.migration;

import java.lang.reflect.Method;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.util.PatternMatchUtils;
import org.springframework.util.StringUtils;

/**
 * The parts of frameworks that RPC calls do not need, that also work for them, or that
 * another finding covers. A package is no criterion, because OpenFeign itself supplies an
 * OAuth2 interceptor and a circuit breaker.
 * <p>
 * An entry is the simple name of a top-level class, which includes its nested classes and
 * the beans that it declares, or one of its {@code @Bean} methods. An outdated entry only
 * causes a needless finding.
 */
final class HarmlessExtensions {

	private static final String[] FRAMEWORKS = { "org.springframework.*", "jakarta.servlet.*", "feign.*",
			"io.micrometer.*", "io.github.resilience4j.*", "org.springdoc.*", "io.rpcnet.*" };

	private static final Set<String> IMPLEMENTATIONS = namesIn(
			"""
					// The defaults of OpenFeign, compression, logging and metrics
					FeignClientsConfiguration PropertyPlaceholderAutoConfiguration DefaultTargeter RefreshableUrl
					FeignAutoConfiguration#feignClient FeignAutoConfiguration#cachingCapability
					DefaultFeignLoadBalancerConfiguration#feignClient HttpClient5FeignLoadBalancerConfiguration#feignClient
					Http2ClientFeignLoadBalancerConfiguration#feignClient HttpClient5FeignConfiguration
					FeignAcceptGzipEncodingAutoConfiguration FeignContentGzipEncodingAutoConfiguration
					MicrometerCapability MicrometerObservationCapability
					// The circuit breaker is reported by its Targeter
					FeignAutoConfiguration#circuitBreakerNameResolver FeignAutoConfiguration#alphanumericCircuitBreakerNameResolver
					// Clients and load balancers. The properties and beans that these apply are reported
					HttpServiceClientAutoConfiguration ReactiveHttpServiceClientAutoConfiguration RestClientAutoConfiguration
					WebClientAutoConfiguration ImperativeHttpClientAutoConfiguration ReactiveHttpClientAutoConfiguration
					HttpClientAutoConfiguration RestClientObservationAutoConfiguration WebClientObservationAutoConfiguration
					LoadBalancerAutoConfiguration BlockingLoadBalancerClientAutoConfiguration FeignLoadBalancerAutoConfiguration
					LoadBalancerBeanPostProcessorAutoConfiguration ReactorLoadBalancerClientAutoConfiguration
					LoadBalancerStatsAutoConfiguration EurekaLoadBalancerClientConfiguration
					// The default formats
					HttpMessageConvertersAutoConfiguration JacksonHttpMessageConvertersConfiguration CodecsAutoConfiguration
					JacksonAutoConfiguration SpringDataJackson3Configuration PageJacksonModule SortJacksonModule
					// Spring MVC
					WebMvcConfigurationSupport DelegatingWebMvcConfiguration WebMvcAutoConfiguration ErrorMvcAutoConfiguration
					DispatcherServletAutoConfiguration HttpEncodingAutoConfiguration MultipartAutoConfiguration
					ProblemDetailsExceptionHandler ConversionServiceExposingInterceptor ResourceUrlProviderExposingInterceptor
					CorsFilter PreFlightRequestFilter CharacterEncodingFilter ServletWebServerConfiguration
					ForwardedHeaderFilter UrlHandlerFilter
					// Caching, logging and documentation of HTTP requests
					ShallowEtagHeaderFilter CommonsRequestLoggingFilter SpringDocConfiguration SwaggerConfig
					HttpExchangesFilter HttpExchangesWebFilter
					// Other servlets, such as the H2 console
					ServletRegistrationBean
					// WebFlux
					WebFluxConfigurationSupport DelegatingWebFluxConfiguration WebFluxAutoConfiguration CorsWebFilter PreFlightRequestWebFilter
					ErrorWebFluxAutoConfiguration HttpHandlerAutoConfiguration ReactiveMultipartAutoConfiguration
					WebSessionIdResolverAutoConfiguration
					// Arguments that the caller sends, and results that it receives
					RequestParamMethodArgumentResolver RequestParamMapMethodArgumentResolver RequestPartMethodArgumentResolver
					PathVariableMethodArgumentResolver PathVariableMapMethodArgumentResolver ServletModelAttributeMethodProcessor
					MatrixVariableMethodArgumentResolver MatrixVariableMapMethodArgumentResolver RequestResponseBodyMethodProcessor
					ResponseBodyEmitterReturnValueHandler DeferredResultMethodReturnValueHandler
					PageableHandlerMethodArgumentResolver SortHandlerMethodArgumentResolver
					HateoasPageableHandlerMethodArgumentResolver HateoasSortHandlerMethodArgumentResolver
					// Arguments that ControllerFeatures reports
					RequestHeaderMethodArgumentResolver RequestHeaderMapMethodArgumentResolver
					ServletCookieValueMethodArgumentResolver RequestAttributeMethodArgumentResolver
					SessionAttributeMethodArgumentResolver AuthenticationPrincipalArgumentResolver
					CurrentSecurityContextArgumentResolver OAuth2AuthorizedClientArgumentResolver
					// Actuator and observations
					WebMvcObservationAutoConfiguration WebMvcHealthEndpointExtensionAutoConfiguration
					WebMvcEndpointManagementContextConfiguration WebFluxHealthEndpointExtensionAutoConfiguration
					WebFluxEndpointManagementContextConfiguration
					// Spring Security, whose filter chain AccessReport reports
					SecurityFilterAutoConfiguration WebSecurityConfiguration WebMvcSecurityConfiguration
					WebFluxSecurityConfiguration ServerHttpSecurityConfiguration OAuth2ClientConfiguration
					ReactiveOAuth2ClientConfiguration ResourceServerTokenRelayAutoConfiguration
					JwtAuthenticationConverter ReactiveJwtAuthenticationConverter AuthorizationProxyWebConfiguration
					ServletWebSecurityAutoConfiguration ManagementWebSecurityAutoConfiguration
					ReactiveManagementWebSecurityAutoConfiguration
					// Spring Data. Open-in-view also applies to RPC calls
					SpringDataWebConfiguration HateoasAwareSpringDataWebConfiguration JpaBaseConfiguration
					// Advice that needs no HTTP request
					ExposeInvocationInterceptor TransactionInterceptor CacheInterceptor MethodValidationInterceptor
					AnnotationAsyncExecutionInterceptor RetryAnnotationBeanPostProcessor ConcurrencyLimitBeanPostProcessor
					ObservedAspect TimedAspect CountedAspect SpanAspect DeferringMethodInterceptor
					AuthorizationManagerBeforeMethodInterceptor AuthorizationManagerAfterMethodInterceptor
					AuthorizationManagerBeforeReactiveMethodInterceptor AuthorizationManagerAfterReactiveMethodInterceptor
					PreFilterAuthorizationMethodInterceptor PostFilterAuthorizationMethodInterceptor
					PreFilterAuthorizationReactiveMethodInterceptor PostFilterAuthorizationReactiveMethodInterceptor
					CircuitBreakerAspect RetryAspect RateLimiterAspect BulkheadAspect TimeLimiterAspect
					JCacheInterceptor AnnotationAwareRetryOperationsInterceptor
					// The defaults of a gRPC server, except its authentication
					GrpcServerAutoConfiguration GrpcServerObservationAutoConfiguration GrpcServerSecurityAutoConfiguration
					GrpcServerHealthAutoConfiguration GrpcServerServicesAutoConfiguration
					// RpcNet
					RpcClientAutoConfiguration RpcProblemAutoConfiguration RpcHttpAutoConfiguration RpcEndpointAutoConfiguration
					""");

	private static final Set<String> ROLES = namesIn("""
			// Logging and observations
			Logger FeignLoggerFactory ServerRequestObservationConvention
			// Views, CORS, and endpoints other than controllers
			View ViewResolver ErrorViewResolver RequestDataValueProcessor CorsConfigurationSource RouterFunction
			HandlerFunction Servlet ServletConfig ServletContextAware ServletContextListener
			// The container
			ServletContext ConfigurableWebEnvironment
			// These act only where they are registered, which is checked
			HandlerMethodArgumentResolver SyncHandlerMethodArgumentResolver HandlerMethodReturnValueHandler
			WebMvcConfigurer WebFluxConfigurer HttpServiceProxyRegistry FallbackFactory
			""");

	private HarmlessExtensions() {
	}

	/** Return whether a class is harmless. Its subclasses need not be. */
	static boolean contain(Class<?> implementation) {
		return IMPLEMENTATIONS.contains(entry(implementation));
	}

	static boolean contain(BeanOrigin bean) {
		Method factory = bean.factory();
		return contain(bean.type()) || (factory != null && (contain(factory.getDeclaringClass())
				|| IMPLEMENTATIONS.contains(entry(factory.getDeclaringClass()) + "#" + factory.getName())));
	}

	/** Return whether a supertype is no reason to report a bean. */
	static boolean containRole(Class<?> role) {
		return ROLES.contains(entry(role));
	}

	private static String entry(Class<?> type) {
		String name = type.getName();
		return PatternMatchUtils.simpleMatch(FRAMEWORKS, name) ? StringUtils.unqualify(name).split("\\$")[0] : name;
	}

	private static Set<String> namesIn(String table) {
		return table.lines()
			.map(String::strip)
			.filter((line) -> !line.startsWith("//"))
			.flatMap((line) -> Stream.of(line.split(" ")))
			.collect(Collectors.toSet());
	}

}
