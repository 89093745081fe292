package io.rpcnet.internal.web;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.function.ServerResponse;

import io.rpcnet.RpcException;

/**
 * Responds to requests to Spring MVC whose handler has let an {@link RpcException} pass.
 * Comes after all other resolvers.
 *
 * @param failures creates the responses
 * @param converters write the body
 */
public record ServletFailures(HttpFailures failures,
		Supplier<List<HttpMessageConverter<?>>> converters) implements HandlerExceptionResolver, Ordered {

	private static final Logger logger = LoggerFactory.getLogger(ServletFailures.class);

	@Override
	public int getOrder() {
		return LOWEST_PRECEDENCE;
	}

	@Override
	public @Nullable ModelAndView resolveException(HttpServletRequest request, HttpServletResponse response,
			@Nullable Object handler, Exception exception) {
		RpcException failure = HttpFailures.of(exception);
		if (failure == null || response.isCommitted()) {
			return null;
		}
		HttpFailures.Response mapped = this.failures.response(failure,
				request.getMethod() + " " + request.getRequestURI());
		mapped.headers().forEach((name, value) -> {
			if (!response.containsHeader(name)) {
				response.setHeader(name, value);
			}
		});
		try {
			if (AcceptHeader.prefersPage(Collections.list(request.getHeaders(HttpHeaders.ACCEPT)))) {
				response.sendError(mapped.problem().getStatus());
			}
			else {
				releaseWriter(response);
				ServerResponse.status(mapped.problem().getStatus())
					.contentType(MediaType.APPLICATION_PROBLEM_JSON)
					.body(mapped.problem())
					.writeTo(request, response, this.converters::get);
			}
		}
		catch (IOException | ServletException ex) {
			logger.debug("The client has disconnected", ex);
		}
		return new ModelAndView();
	}

	// Converters need the output stream. If the handler has taken the writer, only a
	// reset makes the stream available, and it also removes headers such as those of CORS
	private static void releaseWriter(HttpServletResponse response) throws IOException {
		try {
			response.getOutputStream();
		}
		catch (IllegalStateException ex) {
			HttpHeaders kept = new HttpHeaders();
			response.getHeaderNames().forEach((name) -> kept.put(name, List.copyOf(response.getHeaders(name))));
			kept.remove(HttpHeaders.CONTENT_LENGTH);
			response.reset();
			kept.forEach((name, values) -> {
				response.setHeader(name, values.get(0));
				values.stream().skip(1).forEach((value) -> response.addHeader(name, value));
			});
		}
	}

}
