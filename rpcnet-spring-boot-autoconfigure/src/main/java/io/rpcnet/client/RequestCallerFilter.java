package io.rpcnet.client;

import org.springframework.core.Ordered;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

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
		return this.needed ? RequestCaller.addTo(chain.filter(exchange)) : chain.filter(exchange);
	}

	@Override
	public int getOrder() {
		return Ordered.LOWEST_PRECEDENCE;
	}

}
