package io.rpcnet.internal.context;

import reactor.core.CoreSubscriber;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoOperator;
import reactor.util.context.Context;

import io.rpcnet.CallerSnapshot;
import io.rpcnet.CallerSnapshot.Source;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcCallLocal;
import io.rpcnet.RpcContext;

/**
 * Gives the handling of a WebFlux request the caller that its filters have written to its
 * context.
 */
public final class RequestCaller extends MonoOperator<Void, Void> {

	private RequestCaller(Mono<Void> handling) {
		super(handling);
	}

	/** Add the caller to the context of what follows the last filter. */
	public static Mono<Void> addTo(Mono<Void> handling) {
		return (ReactorPropagation.isAutomatic() ? new RequestCaller(handling) : handling)
			.contextWrite(RequestCaller::write);
	}

	// This frame tells SharedResults that the thread has just got the request's values
	@Override
	public void subscribe(CoreSubscriber<? super Void> actual) {
		this.source.subscribe(actual);
	}

	@SuppressWarnings("try")
	private static Context write(Context request) {
		CallerSnapshot found;
		// The thread may have served another request, whose result this one has awaited
		try (RpcContext.Scope scope = ThreadLocals.only(request)) {
			found = ThreadCaller.read();
		}
		CallerSnapshot caller = new CallerSnapshot(Source.REQUEST, null,
				found.isEmpty() ? SecurityContexts.in(request) : found.user(), found.values(),
				ThreadLocals.observation(request), null, null);
		ThreadCaller.recordRequest(caller);
		// If entries are copied from the thread of another request, this one changes too
		return InternalRpcContext.writeCaller(caller, request.put(RpcCallLocal.class, CallLocalValues.of(caller)));
	}

}
