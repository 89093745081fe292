package io.rpcnet.internal.http;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.context.CallerResolver;
import io.rpcnet.internal.context.ThreadLocals;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.http.catalog.CallPath;
import io.rpcnet.internal.http.catalog.ForwardedContracts;
import io.rpcnet.internal.http.catalog.HttpRejection;
import io.rpcnet.internal.http.catalog.OfferedMethod;
import io.rpcnet.internal.security.Caller;
import io.rpcnet.internal.server.HttpAcceptor;
import io.rpcnet.internal.server.pool.LentThread;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.OwnedPayload;
import io.rpcnet.internal.wire.RouteMetadata;
import io.rpcnet.internal.wire.RouteMetadata.Destination;

/**
 * One call over HTTP. It authenticates the caller, finds the method and reads the
 * arguments, in this order, so that an unknown caller learns nothing and takes no memory.
 * From there, the {@link HttpAcceptor} handles it like a call over RSocket.
 */
final class HttpCall {

	/** Larger bodies are parsed off the web server's event loops. */
	private static final int LARGE = 256 * 1024;

	private final CallPath path;

	private final HttpExchange exchange;

	private final RequestHead head;

	private final HttpResponder responder;

	private final HttpGateway gateway;

	/** Null unless the call goes to another node. */
	private final @Nullable ForwardedContracts forwarding;

	private final long started = System.nanoTime();

	/** Read once, because a refresh may replace it. */
	private final Duration configuredTimeout;

	/** Null if the worker, or the access rule of the method, checks the token. */
	private @Nullable Caller caller;

	/** Null if the request has none, or if it must not identify the caller. */
	private @Nullable BearerToken token;

	private @Nullable Duration timeout;

	HttpCall(CallPath path, HttpExchange exchange, HttpResponder responder, HttpGateway gateway) {
		this.path = path;
		this.exchange = exchange;
		this.head = exchange.head();
		this.token = this.head.token();
		this.responder = responder;
		this.gateway = gateway;
		this.configuredTimeout = gateway.settings().timeout().get();
		this.forwarding = gateway.contracts().forwarding(path.contract());
	}

	Mono<Void> run() {
		return authenticate().then(Mono.defer(this::findMethod))
			.flatMap(this::readRequest)
			.doOnError(RpcException.class, this::reportRejection)
			.flatMap(this::call);
	}

	private Mono<?> authenticate() {
		HttpAuthenticator authenticator = this.gateway.authenticator();
		boolean anonymous = this.gateway.settings().isAnonymous(this.path.contract());
		Mono<Caller> user = authenticator.ofFilterChain(this.exchange);
		if (anonymous) {
			// A user who lacks a factor is anonymous, even with a token
			user = user.doOnError(RpcException.class, (incomplete) -> this.token = null)
				.onErrorComplete(RpcException.class);
		}
		return user.singleOptional().flatMap((found) -> {
			Caller known = found.orElse(null);
			authenticator.requireProof(this.head, known);
			if (known != null && accept(known)) {
				return authenticator.requireOpaqueProof(this.head, known);
			}
			if (anonymous && (this.token == null || !authenticator.hasIssuer())) {
				return Mono.empty();
			}
			return authenticator.requireToken(this.exchange).doOnNext(this::accept);
		});
	}

	/** Take a caller for that of the call. Return false if it cannot identify it. */
	private boolean accept(Caller known) {
		if (this.forwarding == null) {
			this.caller = known;
			return true;
		}
		// Only a token can identify the caller to a worker. The gateway verifies a bearer
		// token itself, but only the filter chain can verify a proof
		if (this.head.dpop()) {
			this.token = known.token();
		}
		return this.head.dpop() && this.token != null;
	}

	private Mono<OfferedMethod> findMethod() {
		this.head.requireJson();
		this.timeout = this.head.requestedTimeout();
		return this.gateway.contracts().find(this.path, remaining());
	}

	// Authentication, the description and the upload count towards the deadline
	private Duration remaining() {
		Duration limit = (this.timeout != null) ? this.timeout : this.configuredTimeout;
		Duration remaining = limit.minusNanos(System.nanoTime() - this.started);
		return remaining.isNegative() ? Duration.ZERO : remaining;
	}

	private boolean hasDeadline(OfferedMethod method) {
		return this.timeout != null || method.interaction() != Interaction.REQUEST_STREAM;
	}

	private Destination destination(OfferedMethod method) {
		if (method.interaction() != Interaction.FIRE_AND_FORGET) {
			return Destination.THIS_REGION;
		}
		return (this.timeout == null) ? Destination.THIS_REGION_ONLY_TO_START : Destination.THIS_REGION_ONE_WAY;
	}

	private Mono<Request> readRequest(OfferedMethod method) {
		this.head.requireNoLostInput(method.parameters().keySet());
		LentThread thread = this.exchange.lentThread();
		if (thread != null && method.interaction() == Interaction.FIRE_AND_FORGET) {
			// As a void method of a controller, the request ends in one dispatch
			thread.setReserved(true);
		}
		return this.responder.body()
			.read(hasDeadline(method) ? remaining() : null, !method.parameters().isEmpty())
			.flatMap((body) -> parse(method, body).onErrorResume(HttpRejection.class,
					(rejection) -> parseAsLatest(method, body).switchIfEmpty(Mono.error(rejection))));
	}

	// A worker that has just joined may have added a parameter
	private Mono<Request> parseAsLatest(OfferedMethod rejecting, byte[] body) {
		return (this.forwarding == null) ? Mono.empty()
				: this.forwarding.findLatest(this.path, remaining())
					.onErrorComplete(RpcException.class)
					.filter((latest) -> latest != rejecting)
					.flatMap((latest) -> parse(latest, body));
	}

	private Mono<Request> parse(OfferedMethod method, byte[] body) {
		Mono<Request> request = Mono
			.deferContextual((ofFilters) -> Mono.just(request(method, body, options(ofFilters))));
		return (body.length > LARGE && this.exchange.lentThread() == null)
				? request.subscribeOn(RpcScheduler.CALLS.get()) : request;
	}

	/** Return what the values of filters add to a forwarded call, or null for nothing. */
	private @Nullable RpcContext options(ContextView ofFilters) {
		return (this.forwarding != null) ? this.gateway.locals().send(CallerResolver.requestValues(ofFilters), null)
				: null;
	}

	private Request request(OfferedMethod method, byte[] body, @Nullable RpcContext options) {
		Map<String, String> entries = this.head.entries();
		if (options != null) {
			// As in a local call, a mapped header overrides the value of a filter
			entries = new HashMap<>(options.metadata());
			entries.putAll(this.head.entries());
		}
		ByteBuf data = method.arguments().payload(body);
		ByteBuf metadata = (this.gateway.settings().properties().lenient() ? method.route() : method.strictRoute())
			.encode(this.responder.requestId(), hasDeadline(method) ? remaining().toMillis() : RouteMetadata.ANY_TIME,
					this.head.trace(), (options != null) ? options.tags() : Map.of(), entries,
					(this.caller == null) ? this.token : null, destination(method));
		return new Request(method, OwnedPayload.of(data, metadata));
	}

	private void reportRejection(RpcException failure) {
		ByteBuf metadata = new RouteMetadata(this.path.route(), this.path.version(), null)
			.encode(this.responder.requestId(), RouteMetadata.ANY_TIME, Map.of());
		this.gateway.acceptor()
			.reportRejection(this.head.peer(), OwnedPayload.of(Unpooled.EMPTY_BUFFER, metadata), failure);
	}

	private Mono<Void> call(Request request) {
		OfferedMethod method = request.method();
		RSocket acceptor = this.gateway.acceptor()
			.open(this.head.peer(), this.responder.link(), this.caller,
					(method.interaction() == Interaction.REQUEST_RESPONSE) ? this.exchange.lentThread() : null);
		CallFailures decoder = new CallFailures(this.responder.requestId(), method.isIdempotent());
		boolean forwarded = this.forwarding != null;
		// A local call puts its own entries over those of the web filters. A forwarded
		// call would take its deadline and its token from them
		UnaryOperator<Context> context = (ofFilters) -> forwarded ? Context.empty() : ofFilters;
		if (method.interaction() == Interaction.REQUEST_STREAM) {
			Flux<byte[]> items = acceptor.requestStream(request.payload())
				.map(method::result)
				.transform(Operators.<byte[], byte[]>lift((source, subscriber) -> Operators.serialize(subscriber)))
				.contextWrite(context);
			boolean lacksWorker = this.forwarding != null && !this.forwarding.isServed(this.path.contract());
			return this.responder.sendEvents(items, lacksWorker, forwarded, decoder);
		}
		// A one-way call outlives its request, so it gets only the thread-locals
		Mono<HttpReply> reply = (method.interaction() == Interaction.FIRE_AND_FORGET)
				? acceptor.requestResponse(request.payload())
					.contextWrite(ThreadLocals::of)
					.onErrorMap(decoder)
					.then(Mono.fromSupplier(() -> HttpReply.empty(HttpStatus.ACCEPTED)))
				: acceptor.requestResponse(request.payload())
					.map(method::result)
					.defaultIfEmpty(new byte[0])
					.map((json) -> this.responder.hold(reply(json)))
					.onErrorMap(decoder);
		return reply.contextWrite(context).flatMap(this.responder::send);
	}

	private static HttpReply reply(byte[] json) {
		return (json.length > 0) ? HttpReply.of(HttpStatus.OK, PayloadCodecs.JSON, json)
				: HttpReply.empty(HttpStatus.NO_CONTENT);
	}

	private record Request(OfferedMethod method, Payload payload) {

	}

}
