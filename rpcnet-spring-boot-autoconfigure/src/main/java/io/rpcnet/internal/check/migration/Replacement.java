package io.rpcnet.internal.check.migration;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.springframework.util.StringUtils;

import io.rpcnet.internal.check.Finding;

/**
 * What an RPC call uses instead of an extension of HTTP, in the order of the report. The
 * names only select the advice and the severity: an extension that is not listed is still
 * reported.
 */
enum Replacement {

	URL_RULES("RPC calls bypass them, so repeat each role or authority with @RequiresPermission or @PreAuthorize", ""),

	GRPC_RULES("Repeat the rules of GrpcSecurity with @RequiresPermission or @PreAuthorize",
			"AuthenticationProcessInterceptor"),

	OTHER_SERVER_RULES("If one of them calls the contract's service, repeat the rules for that protocol", ""),

	ASPECT("It runs without an HTTP request, so replace its checks of headers or sessions with an access rule", ""),

	FILTER("Use an access rule for its checks, an RpcCallLocal for its values, or an RpcServerInterceptor",
			"""
					Filter WebFilter FilterRegistrationBean AbstractFilterRegistrationBean HandlerInterceptor WebRequestInterceptor
					ServletRequestListener HttpHandlerDecoratorFactory addInterceptors ModelAttribute
					"""),

	GRPC_INTERCEPTOR("Use an access rule for its checks, an RpcCallLocal for its metadata, or an RpcServerInterceptor",
			"ServerInterceptor"),

	DUBBO_FILTER("Use an access rule for its checks, an RpcCallLocal for its attachments, or an interceptor", ""),

	ARGUMENT("Any caller chooses such an argument, so use a Principal parameter or an RpcCallLocal",
			"addArgumentResolvers configureArgumentResolvers"),

	POSITION(
			"RPC passes arguments by position, not by name, so both sides must declare the same parameters in the same order",
			""),

	ORDER("RPC passes arguments by position, so give the handler's parameters the order of the contract", ""),

	QUERY("Pass the value as an argument", ""),

	VALIDATION("Restrict and validate the arguments with constraints, or in the handler",
			"InitBinder RequestBodyAdvice WebBindingInitializer getValidator"),

	HEADERS("Send its values with an RpcCallLocal, unless the call's token already replaces them", """
			RequestInterceptor LoadBalancerFeignRequestTransformer LoadBalancerRequestTransformer
			request-interceptors default-request-headers default-query-parameters default-header headers params
			"""),

	REQUEST("If a handler needs its values, pass them as arguments or with an RpcCallLocal", ""),

	LOCALE("Set LocaleContextHolder with an RpcCallLocal", "LocaleResolver LocaleContextResolver"),

	TLS("Set 'rpcnet.client.ssl.bundle'", "ssl"),

	RESULT("Change the result in the handler, or in an RpcServerInterceptor",
			"ResponseBodyAdvice HandlerResultHandler addReturnValueHandlers"),

	RESULT_VALIDATION("Validate the result in the handler", ""),

	SERVER_ERRORS("Map the same exceptions with an RpcExceptionMapper", """
			ExceptionHandler HandlerExceptionResolver WebExceptionHandler ErrorAttributes ErrorController
			configureHandlerExceptionResolvers extendHandlerExceptionResolvers addErrorResponseInterceptors
			"""),

	STATUS("The call succeeds, so throw a ResponseStatusException or a business error instead", ""),

	CLIENT_ERRORS("Declare business errors, or catch RpcException", """
			ErrorDecoder FeignErrorDecoderFactory ExceptionPropagationPolicy
			error-decoder exception-propagation-policy dismiss404
			"""),

	EXCEPTION_TYPE("RPC calls fail with RpcException, so also match that, by its status", ""),

	FALLBACK("Declare an RpcFallback", ""),

	CIRCUIT_BREAKER("Apply the circuit breaker in an RpcClientInterceptor",
			"FeignCircuitBreakerTargeter CircuitBreakerNameResolver"),

	TIMEOUT("Set 'rpcnet.client.timeout', or the 'timeout' of the contract", "Options read-timeout connect-timeout"),

	RETRY("If it retries calls, mark their methods with @RpcMethod(idempotent = true)",
			"Retryer RetryableFeignBlockingLoadBalancerClient retryer retry"),

	SERIALIZATION("If it changes values, do the same with an RpcMapperCustomizer", """
			Encoder Decoder QueryMapEncoder FeignFormatterRegistrar HttpMessageConverterCustomizer
			HttpMessageConverter ClientHttpMessageConvertersCustomizer ServerHttpMessageConvertersCustomizer
			CodecCustomizer encoder decoder query-map-encoder
			configureMessageConverters extendMessageConverters configureHttpMessageCodecs
			"""),

	CONVERTER("If it changes or looks up values, do the same in the handler",
			"Converter GenericConverter ConverterFactory Formatter addFormatters"),

	TIME_ZONE(
			"They use UTC. If the other side expects a local time, set 'rpcnet.serialization.time-zone' on both sides",
			""),

	FORMAT("The exact value is sent, so round or truncate it if the handler relies on that", ""),

	VERSION("Use @RpcContract(version)", "ApiVersionResolver configureApiVersioning apiversion version"),

	ROUTING("Select nodes by their tags or zones", "hint sticky-session"),

	BALANCING("Select nodes by their tags or zones", "configurations zone subset health-check"),

	TARGET("Set the 'addresses' of the contract, or select nodes by their tags", ""),

	CALL_OPTIONS("Remove it, and use timeouts and node tags instead", ""),

	CLIENT_BEAN("Inject the client itself", ""),

	CLIENT_INTERCEPTOR("Move what RPC calls need into an RpcClientInterceptor", ""),

	SERVER_INTERCEPTOR("Move what RPC calls need into an RpcServerInterceptor", "");

	private final String advice;

	private final Set<String> extensions;

	Replacement(String advice, String extensions) {
		this.advice = advice;
		this.extensions = Set.of(StringUtils.tokenizeToStringArray(extensions, " \n"));
	}

	/**
	 * Find the replacement of a type, a method, an attribute or a property by its simple
	 * name.
	 */
	static Optional<Replacement> find(String extension) {
		return Stream.of(values()).filter((each) -> each.extensions.contains(extension)).findFirst();
	}

	/**
	 * Return whether the application must replace or acknowledge the difference before it
	 * starts. It must if a call can select other data, another handler or another caller
	 * without a visible failure, so only what cannot is listed.
	 */
	Finding.Severity severity() {
		return switch (this) {
			// The call fails visibly, or fails in another way than over HTTP
			case POSITION, REQUEST, TLS, SERVER_ERRORS, CLIENT_ERRORS, EXCEPTION_TYPE, FALLBACK, CIRCUIT_BREAKER,
					TIMEOUT, RETRY ->
				Finding.Severity.WARNING;
			// The same values reach the same handler
			case SERIALIZATION, TIME_ZONE, BALANCING, CLIENT_BEAN -> Finding.Severity.WARNING;
			default -> Finding.Severity.ERROR;
		};
	}

	String advice() {
		return this.advice;
	}

}
