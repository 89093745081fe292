package io.rpcnet.internal.http;

import java.io.EOFException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.security.Principal;
import java.util.Objects;

import io.micrometer.observation.contextpropagation.ObservationThreadLocalAccessor;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.reactive.function.server.RequestPredicates;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * Passes the requests of Spring WebFlux to the {@link HttpGateway}.
 */
public final class ReactiveRoutes {

	private static final SocketAddress UNKNOWN_PEER = InetSocketAddress.createUnresolved("unknown", 0);

	private ReactiveRoutes() {
	}

	/**
	 * Create the route of all requests under the base path.
	 * @param application the context of the application's own web server. A separate
	 * management server inherits its routes, but must not offer this one
	 */
	public static RouterFunction<ServerResponse> of(HttpSettings settings, HttpGateway gateway, RequestHeadReader heads,
			ApplicationContext application) {
		return RouterFunctions.route(
				RequestPredicates.path(settings.path() + "/**")
					.and((request) -> request.exchange().getApplicationContext() == application),
				(request) -> ServerResponse.ok()
					.build((exchange, context) -> Mono.deferContextual(
							(reactor) -> gateway.handle(new Exchange(exchange, head(exchange, reactor, heads))))));
	}

	private static RequestHead head(ServerWebExchange exchange, ContextView reactor, RequestHeadReader heads) {
		ServerHttpRequest request = exchange.getRequest();
		HttpHeaders headers = request.getHeaders();
		return heads.read(request.getMethod().name(), request.getPath(), request.getURI().getRawQuery(),
				Objects.requireNonNullElse(request.getRemoteAddress(), UNKNOWN_PEER), headers.getContentLength(),
				headers::getFirst, reactor.getOrDefault(ObservationThreadLocalAccessor.KEY, null));
	}

	private record Exchange(ServerWebExchange exchange, RequestHead head) implements HttpExchange {

		@Override
		public boolean isMultiplexed() {
			return ReactorNettyExchanges.isMultiplexed(this.exchange.getResponse());
		}

		@Override
		public Mono<Principal> principal() {
			return this.exchange.getPrincipal();
		}

		@Override
		public Flux<byte[]> body() {
			// After a malformed chunk, Reactor Netty responds and completes the body
			return this.exchange.getRequest()
				.getBody()
				.map(Exchange::take)
				.concatWith(Mono.defer(() -> hasEnded() ? Mono.error(new EOFException()) : Mono.empty()));
		}

		private static byte[] take(DataBuffer buffer) {
			byte[] bytes = new byte[buffer.readableByteCount()];
			buffer.read(bytes);
			DataBufferUtils.release(buffer);
			return bytes;
		}

		@Override
		public Mono<Void> respond(HttpReply reply) {
			ServerHttpResponse response = this.exchange.getResponse();
			response.setStatusCode(reply.status());
			if (hasEnded()) {
				return Mono.empty();
			}
			reply.headers().forEach(response.getHeaders()::set);
			Flux<DataBuffer> content = reply.content().map(response.bufferFactory()::wrap);
			Mono<Void> written = reply.flushed() ? response.writeAndFlushWith(content.map(Mono::just))
					: response.writeWith(content.singleOrEmpty());
			// WebFlux would log an error for a closed HTTP/2 stream
			return written.onErrorComplete(ClosedChannelException.class);
		}

		@Override
		public void abort() {
			ReactorNettyExchanges.abort(this.exchange.getResponse());
		}

		private boolean hasEnded() {
			return ReactorNettyExchanges.hasEnded(this.exchange.getResponse());
		}

	}

}
