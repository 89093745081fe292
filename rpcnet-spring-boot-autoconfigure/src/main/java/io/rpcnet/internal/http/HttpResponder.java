package io.rpcnet.internal.http;

import java.time.Duration;
import java.util.Arrays;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.http.catalog.HttpRejection;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.WireErrors;

/**
 * Sends the one response to a request, which is a problem if anything fails before.
 */
final class HttpResponder {

	static final String REQUEST_ID_HEADER = "Rpcnet-Request-Id";

	private static final Logger logger = LoggerFactory.getLogger(HttpGateway.class);

	private final HttpExchange exchange;

	private final HttpGateway gateway;

	private final RequestBody body;

	private final UnreadResponse unread;

	private final String requestId = CallMetadata.newRequestId();

	private @Nullable String allowed;

	private volatile boolean sent;

	HttpResponder(HttpExchange exchange, HttpGateway gateway) {
		this.exchange = exchange;
		this.gateway = gateway;
		this.body = new RequestBody(exchange, gateway.settings(), gateway.stalls());
		this.unread = new UnreadResponse(exchange, gateway.settings().properties().writeTimeout(), gateway.stalls());
	}

	String requestId() {
		return this.requestId;
	}

	RpcPeer.Link link() {
		return this.unread;
	}

	RequestBody body() {
		return this.body;
	}

	/**
	 * Check the HTTP method of the request.
	 * @throws HttpRejection if it is not one of the given methods
	 */
	void requireMethod(String... methods) {
		if (!Arrays.asList(methods).contains(this.exchange.head().method())) {
			this.allowed = String.join(", ", methods);
			throw new HttpRejection(HttpStatus.METHOD_NOT_ALLOWED, "The HTTP method must be %s.".formatted(methods[0]));
		}
	}

	/**
	 * Run the handling of the request, send its failure, and free its body.
	 */
	Mono<Void> complete(Mono<Void> handling) {
		return handling.onErrorResume((failure) -> this.sent ? Mono.error(failure) : sendProblem(failure))
			.doFinally((signal) -> {
				this.body.release();
				this.unread.release();
			});
	}

	/**
	 * Count a response toward the memory for payloads, until it has been sent.
	 * @throws RpcException if that memory is exhausted
	 */
	HttpReply hold(HttpReply reply) {
		if (reply.body().length > RequestBody.SMALL) {
			this.unread.add(reply.body().length);
		}
		return reply;
	}

	Mono<Void> send(HttpReply reply) {
		this.sent = true;
		reply.header(REQUEST_ID_HEADER, this.requestId);
		// The client's next connection can then reach another node
		if (this.gateway.draining().getAsBoolean()) {
			reply.closing();
		}
		return this.exchange.respond(reply);
	}

	/**
	 * Send a stream, or fail if it does so before its first event.
	 * @param patient whether to delay the first heartbeat, because a failure is likely
	 * @param forwarded whether the items come from another node
	 * @param decoder turns the failure of the call into the one for the caller
	 */
	Mono<Void> sendEvents(Flux<byte[]> items, boolean patient, boolean forwarded,
			Function<Throwable, RpcException> decoder) {
		this.exchange.expectEvents();
		Duration heartbeat = this.gateway.settings().properties().heartbeatInterval();
		Mono<Void> response = new EventStream(this.unread, decoder, forwarded).send(items, heartbeat, patient,
				(failure) -> this.gateway.problems().json(failure, target()), this::send, this.exchange.defersBody());
		return this.gateway.streams().track(this.exchange, response);
	}

	private Mono<Void> sendProblem(Throwable thrown) {
		if (!(thrown instanceof RpcException)) {
			logger.error("An HTTP request to '{}' failed, request id {}", Printable.text(target()), this.requestId,
					Printable.thrown(thrown));
		}
		RpcException failure = WireErrors.decode(thrown, this.requestId, false);
		HttpReply reply = this.gateway.problems().reply(failure, target(), this.exchange.head().token() != null);
		if (this.allowed != null) {
			reply.header(HttpHeaders.ALLOW, this.allowed);
		}
		if (!this.body.isShort()) {
			reply.closing();
		}
		// HTTP/2 needs no wait. Tomcat would never end a request that the client cuts
		// short meanwhile
		return send((this.body.isFinished() || this.exchange.isMultiplexed()) ? reply
				: reply.endingAfter(this.body.discard()));
	}

	private String target() {
		return String.join("/", this.exchange.head().segments());
	}

}
