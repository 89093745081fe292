package io.rpcnet.internal.http.adapter;

import java.io.EOFException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.security.Principal;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.util.ClassUtils;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.http.HttpExchange;
import io.rpcnet.internal.http.HttpReply;
import io.rpcnet.internal.http.RequestHead;

/**
 * An exchange of Spring WebFlux.
 */
final class ReactiveExchange implements HttpExchange {

	private static final boolean REACTOR_NETTY_PRESENT = ClassUtils.isPresent("reactor.netty.Connection",
			ReactiveExchange.class.getClassLoader());

	private final ServerWebExchange exchange;

	/** Null on other servers. */
	private final @Nullable ReactorNettyExchange netty;

	private final RequestHead head;

	private final AtomicLong steps = new AtomicLong();

	ReactiveExchange(ServerWebExchange exchange, RequestHead head) {
		this.exchange = exchange;
		this.netty = REACTOR_NETTY_PRESENT ? ReactorNettyExchange.of(exchange.getResponse()) : null;
		this.head = head;
	}

	@Override
	public RequestHead head() {
		return this.head;
	}

	@Override
	public boolean isMultiplexed() {
		return this.netty != null && this.netty.sharedSocket() != null;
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
			.map(ReactiveExchange::take)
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
		Flux<byte[]> rest = reply.rest();
		Mono<Void> written = (rest != null) ? response.writeAndFlushWith(groups(reply, rest))
				: response.writeWith(slices(reply.body()));
		// WebFlux would log an error for a closed HTTP/2 stream
		return written.onErrorComplete(ClosedChannelException.class);
	}

	// The server subscribes to a group only after it has written the previous one
	private Flux<Publisher<DataBuffer>> groups(HttpReply reply, Flux<byte[]> rest) {
		Flux<Publisher<DataBuffer>> groups = rest
			.concatMapIterable((part) -> List.of(slices(part), Mono.<DataBuffer>fromRunnable(reply::confirmPart)));
		return reply.isEventStream() ? groups : groups.startWith(List.of(slices(reply.body())));
	}

	private Publisher<DataBuffer> slices(byte[] bytes) {
		if (bytes.length <= HttpReply.SLICE) {
			return (bytes.length > 0) ? Mono.fromSupplier(() -> slice(bytes, 0)) : Mono.empty();
		}
		return Flux.range(0, (bytes.length - 1) / HttpReply.SLICE + 1).map((i) -> slice(bytes, i * HttpReply.SLICE));
	}

	private DataBuffer slice(byte[] bytes, int offset) {
		this.steps.incrementAndGet();
		return this.exchange.getResponse()
			.bufferFactory()
			.wrap(ByteBuffer.wrap(bytes, offset, Math.min(HttpReply.SLICE, bytes.length - offset)));
	}

	// WebTestClient without a server returns the response once the handler has completed
	@Override
	public boolean defersBody() {
		ServerHttpResponse response = this.exchange.getResponse();
		while (response instanceof ServerHttpResponseDecorator decorator) {
			response = decorator.getDelegate();
		}
		return response.getClass().getName().startsWith("org.springframework.mock.");
	}

	@Override
	public long progress() {
		return this.steps.get() + ((this.netty != null) ? this.netty.unsentBytes() : 0);
	}

	@Override
	public void abort() {
		if (this.netty != null) {
			this.netty.abort();
		}
	}

	private boolean hasEnded() {
		return this.netty != null && this.netty.hasEnded();
	}

}
