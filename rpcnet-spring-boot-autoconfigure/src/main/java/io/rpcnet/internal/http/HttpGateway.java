package io.rpcnet.internal.http;

import java.util.List;
import java.util.function.BooleanSupplier;

import org.springframework.http.HttpStatus;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.call.CallLocals;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.http.catalog.CallPath;
import io.rpcnet.internal.http.catalog.HttpRejection;
import io.rpcnet.internal.http.catalog.HttpSettings;
import io.rpcnet.internal.http.catalog.OfferedContracts;
import io.rpcnet.internal.http.openapi.OpenApiDocuments;
import io.rpcnet.internal.server.HttpAcceptor;

/**
 * Handles the requests under the base path, on either web stack. The adapter of the stack
 * passes each request here, and an {@link HttpCall} turns it into a call. Thread-safe.
 */
public final class HttpGateway {

	public static final List<String> DOCUMENT = List.of("openapi.json");

	private final HttpCall.Parts parts;

	private final OpenApiDocuments documents;

	/**
	 * Create the gateway.
	 * @param draining tells whether this node drains
	 */
	public HttpGateway(HttpSettings settings, OfferedContracts contracts, HttpAuthenticator authenticator,
			HttpAcceptor acceptor, OpenApiDocuments documents, OpenStreams streams, BooleanSupplier draining,
			CallLocals locals) {
		this.parts = new HttpCall.Parts(settings, contracts, authenticator, acceptor, streams, new Problems(),
				new StallWatch(), draining, locals);
		this.documents = documents;
	}

	/**
	 * Respond to a request.
	 * @return completes when the response is written. Cancelling it cancels the call
	 */
	public Mono<Void> handle(HttpExchange exchange) {
		HttpResponder responder = new HttpResponder(exchange, this.parts);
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
						.formatted(head.contextPath() + this.parts.settings().path()));
		}
		responder.requireMethod("POST");
		return new HttpCall(path, exchange, responder, this.parts).run();
	}

	private Mono<HttpReply> document(HttpExchange exchange) {
		Mono<?> permitted = this.parts.settings().properties().openapi().anonymous() ? Mono.empty()
				: this.parts.authenticator().require(exchange);
		return permitted.then(Mono.defer(this.documents::get))
			.map((json) -> HttpReply.of(HttpStatus.OK, PayloadCodecs.JSON, json));
	}

}
