package io.rpcnet.http;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Supplier;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.slf4j.MDC;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpStatus;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.config.annotation.authorization.EnableMultiFactorAuthentication;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.CsrfConfigurer;
import org.springframework.security.core.authority.FactorGrantedAuthority;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.AnonymousAuthenticationFilter;
import org.springframework.security.web.authentication.HttpStatusEntryPoint;
import org.springframework.security.web.context.RequestAttributeSecurityContextRepository;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.filter.ShallowEtagHeaderFilter;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;
import org.springframework.web.util.ContentCachingRequestWrapper;
import org.springframework.web.util.ContentCachingResponseWrapper;

/**
 * Ordinary filters, interceptors and security of a Spring MVC application.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableMultiFactorAuthentication(
		authorities = { FactorGrantedAuthority.PASSWORD_AUTHORITY, FactorGrantedAuthority.OTT_AUTHORITY })
class ServletSetups implements WebMvcConfigurer, HandlerInterceptor {

	private static final ThreadLocal<String> tenant = new ThreadLocal<>();

	private static boolean is(String setup, ServletRequest request) {
		return setup.equals(((HttpServletRequest) request).getHeader("Setup"));
	}

	/** Tells what the service finds on its thread. */
	@Bean
	Supplier<String> surroundings() {
		return () -> String.join(" ", tenant.get(), MDC.get("tenant"), LocaleContextHolder.getLocale().toString(),
				SecurityContextHolder.getContext().getAuthentication().getName(),
				((ServletRequestAttributes) RequestContextHolder.currentRequestAttributes()).getRequest()
					.getHeader("X-Tenant"));
	}

	@Bean
	SecurityFilterChain security(HttpSecurity http) {
		return http
			.authorizeHttpRequests((requests) -> requests.requestMatchers("/api/like.Counter/v1/now")
				.permitAll()
				.anyRequest()
				.authenticated())
			.addFilterBefore(this::authenticate, AnonymousAuthenticationFilter.class)
			.exceptionHandling(
					(failures) -> failures.accessDeniedHandler((request, response, ex) -> response.setStatus(401))
						.authenticationEntryPoint(new HttpStatusEntryPoint(HttpStatus.UNAUTHORIZED)))
			.csrf(CsrfConfigurer::disable)
			.build();
	}

	// Like many custom filters, this one forgets the async dispatch. It works for the
	// controller only because it saves the context there
	private void authenticate(ServletRequest request, ServletResponse response, FilterChain chain)
			throws IOException, ServletException {
		HttpServletRequest http = (HttpServletRequest) request;
		if (request.getDispatcherType() == DispatcherType.REQUEST && !is("anonymous", request)) {
			String second = is("one factor", request) ? "FACTOR_NONE" : FactorGrantedAuthority.OTT_AUTHORITY;
			SecurityContextHolder.getContext()
				.setAuthentication(new TestingAuthenticationToken("ada", "",
						FactorGrantedAuthority.fromAuthority(FactorGrantedAuthority.PASSWORD_AUTHORITY),
						FactorGrantedAuthority.fromAuthority(second)));
			if (http.getRequestURI().startsWith("/api/counter")) {
				new RequestAttributeSecurityContextRepository().saveContext(SecurityContextHolder.getContext(), http,
						(HttpServletResponse) response);
			}
		}
		chain.doFilter(request, response);
	}

	@Bean
	Filter ownFilter() {
		return (request, response, chain) -> {
			MDC.put("tenant", "logged");
			try {
				filter((HttpServletRequest) request, (HttpServletResponse) response, chain);
			}
			finally {
				MDC.remove("tenant");
			}
		};
	}

	private static void filter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws IOException, ServletException {
		if (is("caching", request)) {
			ContentCachingRequestWrapper received = new ContentCachingRequestWrapper(request, 100);
			ContentCachingResponseWrapper sent = new ContentCachingResponseWrapper(response);
			chain.doFilter(received, sent);
			report(received.getContentAsString(), sent.getStatus(), AbstractControllerComparisonTests
				.values(new String(sent.getContentAsByteArray(), StandardCharsets.UTF_8)));
			sent.copyBodyToResponse();
			return;
		}
		if (is("consuming", request)) {
			request.getReader().lines().forEach((line) -> MDC.put("tenant", line));
		}
		chain.doFilter(request, response);
		if (is("audit", request)) {
			report(response.getStatus(), MDC.get("tenant"),
					SecurityContextHolder.getContext().getAuthentication().getName());
		}
		if (is("flushing", request)) {
			response.flushBuffer();
		}
	}

	@Bean
	FilterRegistrationBean<Filter> filterWithoutAsyncSupport() {
		FilterRegistrationBean<Filter> registration = new FilterRegistrationBean<>(
				(request, response, chain) -> chain.doFilter(request, response));
		registration.addUrlPatterns("/api/like.Counter/v1/failLater");
		registration.setAsyncSupported(false);
		return registration;
	}

	@Bean
	ShallowEtagHeaderFilter etagFilter() {
		return new ShallowEtagHeaderFilter();
	}

	@Bean
	RouterFunction<ServerResponse> route() {
		return RouterFunctions.route().POST("/api/route", (request) -> ServerResponse.ok().body("route")).build();
	}

	@Override
	public void addInterceptors(InterceptorRegistry registry) {
		registry.addInterceptor(this);
	}

	@Override
	public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler)
			throws IOException {
		if (is("guard", request) && handler instanceof HandlerMethod method
				&& method.hasMethodAnnotation(Counter.Guarded.class)) {
			response.setStatus(402);
			return false;
		}
		if (is("last permit", request) && request.getDispatcherType() == DispatcherType.ASYNC) {
			response.sendError(429);
			return false;
		}
		tenant.set(request.getHeader("X-Tenant"));
		return true;
	}

	@Override
	public void afterCompletion(HttpServletRequest request, HttpServletResponse response, Object handler,
			Exception ex) {
		tenant.remove();
		if (is("interceptor", request)) {
			report(response.getStatus(), request.getDispatcherType());
		}
	}

	private static void report(Object... values) {
		AbstractControllerComparisonTests.seen.add(Arrays.toString(values));
	}

}
