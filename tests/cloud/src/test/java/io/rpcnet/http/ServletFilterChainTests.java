package io.rpcnet.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.util.stream.Stream;

import jakarta.servlet.Filter;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.coyote.http2.Http2Protocol;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.tomcat.TomcatConnectorCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.security.authorization.AuthenticatedAuthorizationManager;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.CsrfConfigurer;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.context.HttpSessionSecurityContextRepository;
import org.springframework.web.filter.ShallowEtagHeaderFilter;
import org.springframework.web.servlet.config.annotation.CorsRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.util.ContentCachingRequestWrapper;
import org.springframework.web.util.ContentCachingResponseWrapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for calls through the filters of Spring MVC.
 */
class ServletFilterChainTests extends AbstractFilterChainTests {

	@Override
	SpringApplicationBuilder application() {
		return WebNode.application(WebApplicationType.SERVLET, Filters.class)
			.properties("server.servlet.context-path=/shop");
	}

	@Override
	int maxDispatches() {
		// The request, the first item if it is not ready by then, and the end
		return 3;
	}

	@ParameterizedTest
	@ValueSource(strings = { "caching", "replaying" })
	void filterMayWrapRequestAndResponse(String filter) {
		String text = "\"" + "x".repeat(100_000) + "\"";
		assertThat(post("echo", "{\"text\":" + text + "}", filter).body()).isEqualTo(text);
		assertThat(post("count", "{\"to\":2}", filter).body()).containsSubsequence("data: 2\n", "event: complete\n");
	}

	@Test
	void whenFilterConsumesBodyThenMethodIsNotCalledWithoutArguments() {
		assertThat(post("echo", "{\"text\":\"tea\"}", "consuming").statusCode()).isEqualTo(400);
	}

	@Test
	void etagFilterTagsTheDocument() {
		HttpResponse<String> response = this.node.send(this.node.request("openapi.json", Users.bearer("ada")));
		assertThat(response.statusCode()).isEqualTo(200);
		assertThat(this.node
			.send(this.node.request("openapi.json", Users.bearer("ada"))
				.header("If-None-Match", response.headers().firstValue("ETag").orElseThrow()))
			.statusCode()).isEqualTo(304);
	}

	private HttpResponse<String> post(String method, String arguments, String filter) {
		return this.node
			.send(this.node.call("web.Desk/v1/" + method, arguments, Users.bearer("ada")).header("Filter", filter));
	}

	@Configuration(proxyBeanMethods = false)
	static class Filters implements WebMvcConfigurer {

		@Bean
		@Order(1)
		SecurityFilterChain lobby(HttpSecurity http) {
			return http.securityMatcher(LOBBY).csrf(CsrfConfigurer::disable).build();
		}

		@Bean
		SecurityFilterChain others(HttpSecurity http) {
			return http.authorizeHttpRequests((requests) -> requests.anyRequest().access((caller, request) -> {
				authorizations.incrementAndGet();
				return AuthenticatedAuthorizationManager.authenticated().authorize(caller, request);
			}))
				.httpBasic((basic) -> basic.securityContextRepository(new HttpSessionSecurityContextRepository()))
				.oauth2ResourceServer((server) -> server.jwt(Customizer.withDefaults()))
				.cors(Customizer.withDefaults())
				.csrf(CsrfConfigurer::disable)
				.build();
		}

		@Bean
		UserDetailsService userDetails() {
			return new InMemoryUserDetailsManager(Users.BOB);
		}

		@Override
		public void addCorsMappings(CorsRegistry registry) {
			registry.addMapping("/rpc/**").allowedOrigins(ORIGIN);
		}

		// In concurrent uploads, the JDK's client sends tiny DATA frames, for which
		// Tomcat would close the connection
		@Bean
		TomcatConnectorCustomizer smallDataFrames() {
			return (connector) -> Stream.of(connector.findUpgradeProtocols())
				.forEach((protocol) -> ((Http2Protocol) protocol).setOverheadDataThreshold(0));
		}

		@Bean
		ShallowEtagHeaderFilter etagFilter() {
			return new ShallowEtagHeaderFilter();
		}

		/** Acts as the logging filter that the {@code Filter} header selects. */
		@Bean
		Filter loggingFilter() {
			return (servletRequest, response, chain) -> {
				HttpServletRequest request = (HttpServletRequest) servletRequest;
				switch (String.valueOf(request.getHeader("Filter"))) {
					case "caching" -> {
						var cached = new ContentCachingResponseWrapper((HttpServletResponse) response);
						chain.doFilter(new ContentCachingRequestWrapper(request, 1024), cached);
						cached.copyBodyToResponse();
					}
					case "replaying" -> chain.doFilter(new ReplayedRequest(request), response);
					case "consuming" -> {
						request.getInputStream().readAllBytes();
						chain.doFilter(request, response);
					}
					default -> chain.doFilter(request, response);
				}
			};
		}

	}

	/** Like most such wrappers, this one supports only blocking reads. */
	private static final class ReplayedRequest extends HttpServletRequestWrapper {

		private final byte[] body;

		ReplayedRequest(HttpServletRequest request) throws IOException {
			super(request);
			this.body = request.getInputStream().readAllBytes();
		}

		@Override
		public ServletInputStream getInputStream() {
			InputStream bytes = new ByteArrayInputStream(this.body);
			return new ServletInputStream() {

				@Override
				public int read() throws IOException {
					return bytes.read();
				}

				@Override
				public boolean isFinished() {
					return false;
				}

				@Override
				public boolean isReady() {
					return false;
				}

				@Override
				public void setReadListener(ReadListener listener) {
					throw new UnsupportedOperationException();
				}

			};
		}

	}

}
