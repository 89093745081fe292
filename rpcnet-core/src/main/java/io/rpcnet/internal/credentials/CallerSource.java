package io.rpcnet.internal.credentials;

import java.util.Map;

import org.jspecify.annotations.Nullable;
import reactor.util.context.ContextView;

import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcCallLocal;
import io.rpcnet.RpcContext;
import io.rpcnet.client.RelayFrom;
import io.rpcnet.internal.context.CallLocalAccessor;
import io.rpcnet.internal.context.CallLocals;

/**
 * Finds the caller on whose behalf the calls of a contract are made. Its token is
 * relayed, and its {@link RpcCallLocal} values are sent. Thread-safe.
 *
 * @param explicitKey the property that rules out the thread as a source, or null
 * @param locals the application's beans, or null if calls send no values
 * @see RelayFrom
 */
public record CallerSource(@Nullable String explicitKey, @Nullable CallLocals locals) {

	/** For calls that take a relayed token from the thread, and send no values. */
	public static final CallerSource THREAD = new CallerSource(null, null);

	public boolean isExplicit() {
		return this.explicitKey != null;
	}

	/** Return whether the application has beans whose values calls send. */
	public boolean sendsValues() {
		return this.locals != null && !this.locals.isEmpty();
	}

	/** Return whether the context argument of a call determines its caller. */
	public boolean isNamedBy(@Nullable RpcContext given) {
		return given != null && (InternalRpcContext.isCaptured(given) || (isExplicit() && given.peer() != null));
	}

	/**
	 * Return the caller that a call names through its argument or its subscriber.
	 * @param given the context argument, or null
	 * @return the context of an incoming call, a captured context, or null
	 */
	public @Nullable RpcContext named(@Nullable RpcContext given, ContextView reactor) {
		if (isNamedBy(given)) {
			return given;
		}
		// Context propagation copies this value from threads, unlike the written one
		RpcContext ambient = isExplicit() ? null : InternalRpcContext.caller(RpcContext.from(reactor));
		RpcContext written = (ambient != null) ? ambient : InternalRpcContext.writtenCaller(reactor);
		return (written == null && isExplicit()) ? RequestCaller.of(reactor) : written;
	}

	/**
	 * Return the token of a call.
	 * @param named the result of {@link #named}
	 * @throws IllegalStateException if only the thread has a token, but must not supply
	 * it
	 */
	public CallToken token(String route, TokenSource tokens, @Nullable RpcContext named, ContextView reactor) {
		if (named != null || !(tokens instanceof TokenRelay relay)) {
			return tokens.of(named, reactor);
		}
		// The thread may belong to an unrelated call that has only completed a result for
		// which this request waited
		boolean ofRequest = TokenRelay.hasRequestUser(reactor);
		CallToken token = relay.of(ofRequest ? null : InternalRpcContext.caller(RpcContext.current()), reactor);
		if (isExplicit() && token != CallToken.NOBODY) {
			throw onlyOnThread(route, "a token");
		}
		return token;
	}

	/**
	 * Add the caller's values to the context of a call.
	 * @param named the result of {@link #named}
	 * @param chosen the context that the caller has chosen, or null
	 * @throws IllegalStateException if only the thread has a value, but must not supply
	 * it
	 */
	public @Nullable RpcContext withValues(String route, @Nullable RpcContext named, @Nullable RpcContext chosen,
			ContextView reactor) {
		CallLocals beans = this.locals;
		return (beans != null && sendsValues()) ? beans.send(values(route, named, reactor), chosen) : chosen;
	}

	private @Nullable Map<RpcCallLocal<?>, Object> values(String route, @Nullable RpcContext named,
			ContextView reactor) {
		if (named != null && (isExplicit() || InternalRpcContext.isCaptured(named))) {
			return CallLocalAccessor.of(InternalRpcContext.values(named));
		}
		if (named != null && InternalRpcContext.isEntered(named)) {
			// The handler may have changed a value
			return CallLocalAccessor.ofThread();
		}
		Map<RpcCallLocal<?>, Object> written = CallLocalAccessor.of(reactor);
		if (named != null) {
			return (written != null) ? written : CallLocalAccessor.of(InternalRpcContext.values(named));
		}
		if (RequestCaller.of(reactor) != null) {
			return RequestCaller.values(reactor);
		}
		Map<RpcCallLocal<?>, Object> values = (written != null) ? written : ofThread();
		if (values != null && isExplicit()) {
			throw onlyOnThread(route, "a value of an RpcCallLocal");
		}
		return values;
	}

	private static @Nullable Map<RpcCallLocal<?>, Object> ofThread() {
		RpcContext caller = InternalRpcContext.caller(RpcContext.current());
		return (caller != null && InternalRpcContext.isCaptured(caller))
				? CallLocalAccessor.of(InternalRpcContext.values(caller)) : CallLocalAccessor.ofThread();
	}

	private IllegalStateException onlyOnThread(String route, String what) {
		return new IllegalStateException(
				("'%s' was not called, because only the thread has %s, and '%s' is 'explicit'. "
						+ "Pass the handler's RpcContext or the result of RpcContext.capture() as an argument, or add "
						+ "contextWrite(context::putInto) to a Mono or Flux. For an anonymous call, pass a context that "
						+ "was captured without a user.")
					.formatted(route, what, this.explicitKey));
	}

}
