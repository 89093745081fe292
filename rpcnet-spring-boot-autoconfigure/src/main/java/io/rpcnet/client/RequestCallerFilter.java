package io.rpcnet.client;

import java.security.Principal;
import java.util.function.Function;

import org.springframework.core.Ordered;
import org.springframework.http.codec.multipart.Part;
import org.springframework.util.MultiValueMap;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.ServerWebExchangeDecorator;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import org.springframework.web.server.WebSession;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.context.ReactorPropagation;
import io.rpcnet.internal.context.RequestCaller;

/**
 * Gives outgoing calls the caller of a request on WebFlux. Runs last, after the filters
 * that authenticate the user or set values.
 *
 * @param needed whether any call reads the caller
 */
record RequestCallerFilter(boolean needed) implements WebFilter, Ordered {

	@Override
	public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
		if (!this.needed) {
			return chain.filter(exchange);
		}
		return RequestCaller
			.addTo(chain.filter(ReactorPropagation.isAutomatic() ? new RestoringExchange(exchange) : exchange));
	}

	@Override
	public int getOrder() {
		return Ordered.LOWEST_PRECEDENCE;
	}

	/**
	 * Lets Reactor restore the thread-locals after the parts that a request caches. The
	 * code that follows would otherwise seem to wait for a result that users share.
	 */
	private static final class RestoringExchange extends ServerWebExchangeDecorator {

		private RestoringExchange(ServerWebExchange exchange) {
			super(exchange);
		}

		@Override
		public Mono<MultiValueMap<String, String>> getFormData() {
			return restoring(super.getFormData());
		}

		@Override
		public Mono<MultiValueMap<String, Part>> getMultipartData() {
			return restoring(super.getMultipartData());
		}

		@Override
		public Mono<WebSession> getSession() {
			return restoring(super.getSession());
		}

		@Override
		public <T extends Principal> Mono<T> getPrincipal() {
			return restoring(super.getPrincipal());
		}

		private static <T> Mono<T> restoring(Mono<T> cached) {
			return cached.contextWrite(Function.identity());
		}

	}

}
