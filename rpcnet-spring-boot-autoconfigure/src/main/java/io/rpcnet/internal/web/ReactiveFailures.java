package io.rpcnet.internal.web;

import java.util.List;

import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.codec.HttpMessageWriter;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.reactive.function.server.ServerResponse;
import org.springframework.web.reactive.result.view.ViewResolver;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebExceptionHandler;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;

/**
 * Responds to requests to Spring WebFlux whose handler has let an {@link RpcException}
 * pass. Comes after the handlers of the application: right before Spring Boot's handler,
 * which responds to every failure, or last if the application has replaced that handler.
 *
 * @param failures creates the responses
 * @param writers write the body
 * @param beforeBoot whether Spring Boot's handler follows, which renders the error page
 */
public record ReactiveFailures(HttpFailures failures, List<HttpMessageWriter<?>> writers,
		boolean beforeBoot) implements WebExceptionHandler, Ordered {

	/**
	 * The order of Spring Boot's handler. Beans with the same order are called in the
	 * order of their definitions: those of the application, this one, and then Spring
	 * Boot's.
	 */
	private static final int BOOT_ORDER = -1;

	@Override
	public int getOrder() {
		return this.beforeBoot ? BOOT_ORDER : LOWEST_PRECEDENCE;
	}

	@Override
	public Mono<Void> handle(ServerWebExchange exchange, Throwable thrown) {
		RpcException failure = HttpFailures.of(thrown);
		if (failure == null || exchange.getResponse().isCommitted()) {
			return Mono.error(thrown);
		}
		ServerHttpRequest request = exchange.getRequest();
		HttpFailures.Response mapped = this.failures.response(failure,
				request.getMethod() + " " + request.getURI().getRawPath());
		HttpHeaders headers = exchange.getResponse().getHeaders();
		mapped.headers().forEach((name, value) -> {
			if (!headers.containsHeader(name)) {
				headers.set(name, value);
			}
		});
		if (this.beforeBoot && AcceptHeader.prefersPage(request.getHeaders().getOrEmpty(HttpHeaders.ACCEPT))) {
			return Mono.error(new ResponseStatusException(mapped.problem().getStatus(), null, null));
		}
		return ServerResponse.status(mapped.problem().getStatus())
			.contentType(MediaType.APPLICATION_PROBLEM_JSON)
			.bodyValue(mapped.problem())
			.flatMap((response) -> response.writeTo(exchange, new Writers(this.writers)));
	}

	private record Writers(List<HttpMessageWriter<?>> messageWriters) implements ServerResponse.Context {

		@Override
		public List<ViewResolver> viewResolvers() {
			return List.of();
		}

	}

}
