package io.rpcnet.internal.http;

import java.util.List;
import java.util.function.BooleanSupplier;

import org.springframework.http.HttpStatus;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.context.CallLocals;
import io.rpcnet.internal.http.catalog.CallPath;
import io.rpcnet.internal.http.catalog.HttpRejection;
import io.rpcnet.internal.http.catalog.HttpSettings;
import io.rpcnet.internal.http.catalog.OfferedContracts;
import io.rpcnet.internal.http.openapi.OpenApiDocuments;
import io.rpcnet.internal.server.HttpAcceptor;

/**
 * Handles the requests under the base path, on either web stack. The adapter of the stack
 * passes each request here, and an {@link HttpCall} turns it into a call. Thread-safe.
 *
 * @param settings the configuration
 * @param contracts finds methods
 * @param authenticator identifies callers
 * @param acceptor runs or forwards calls
 * @param documents describes the contracts
 * @param streams tracks event streams for the shutdown
 * @param draining tells whether this node drains
 * @param locals passes the values of filters to other nodes
 * @param problems describes failures
 * @param stalls ends slow transfers
 */
public record HttpGateway(HttpSettings settings, OfferedContracts contracts, HttpAuthenticator authenticator,
		HttpAcceptor acceptor, OpenApiDocuments documents, OpenStreams streams, BooleanSupplier draining,
		CallLocals locals, Problems problems, StallWatch stalls) {

	public static final List<String> DOCUMENT = List.of("openapi.json");

	/**
	 * Respond to a request.
	 * @return completes when the response is written. Cancelling it cancels the call
	 */
	public Mono<Void> handle(HttpExchange exchange) {
		HttpResponder responder = new HttpResponder(exchange, this);
		return responder.complete(Mono.defer(() -> route(exchange, responder)));
	}

	private Mono<Void> route(HttpExchange exchange, HttpResponder responder) {
		RequestHead head = exchange.head();
		if (head.segments().equals(DOCUMENT)) {
			responder.requireMethod("GET", "HEAD");
			return document(exchange).map(responder::hold).flatMap(responder::send);
		}
		CallPath path = CallPath.parse(head.segments());
		if (path == null) {
			throw new HttpRejection(HttpStatus.NOT_FOUND,
					"The path must be %1$s/{contract}/v{version}/{method}. %1$s/openapi.json lists the methods."
						.formatted(head.contextPath() + this.settings.path()));
		}
		responder.requireMethod("POST");
		return new HttpCall(path, exchange, responder, this).run();
	}

	private Mono<HttpReply> document(HttpExchange exchange) {
		Mono<?> permitted = this.settings.properties().openapi().anonymous() ? Mono.empty()
				: this.authenticator.require(exchange);
		return permitted.then(Mono.defer(this.documents::get))
			.map((json) -> HttpReply.of(HttpStatus.OK, PayloadCodecs.JSON, json));
	}

}
