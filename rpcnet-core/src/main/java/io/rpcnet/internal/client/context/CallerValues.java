package io.rpcnet.internal.client.context;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

import io.micrometer.context.ContextRegistry;
import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.CallIdentity;
import io.rpcnet.IncomingCall;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcCallLocal;
import io.rpcnet.RpcContext;
import io.rpcnet.internal.call.CallSpan;
import io.rpcnet.internal.context.CallLocalValues;
import io.rpcnet.internal.context.SecurityContexts;
import io.rpcnet.internal.context.ThreadLocals;
import io.rpcnet.internal.context.ThreadScope;
import io.rpcnet.internal.credentials.ResolvedCaller;
import io.rpcnet.internal.credentials.ResolvedCaller.Origin;
import io.rpcnet.internal.log.MdcAccessor;
import io.rpcnet.internal.security.Caller;
import io.rpcnet.internal.security.CallerContexts;
import io.rpcnet.internal.security.SpringSecurityContexts;

/**
 * Determines the thread-locals of a caller. Its context, user and call-local values
 * always come from the {@link ResolvedCaller}. Other values, such as a locale, come from
 * the thread and the subscriber, unless those work for another caller.
 *
 * @param caller the caller, which this thread has just resolved
 * @param reactor the context of the subscriber
 */
record CallerValues(ResolvedCaller caller, ContextView reactor) {

	static final @Nullable CallerContexts SECURITY = SecurityContexts.areSupported() ? new SpringSecurityContexts(null)
			: null;

	static {
		// An application without services has not registered it
		MdcAccessor.register(ContextRegistry.getInstance());
	}

	/** Return whether two sets of thread-locals look the same to application code. */
	static boolean areEqual(Context one, Context other) {
		return SecurityContexts.user(one) == SecurityContexts.user(other)
				&& CallLocalValues.byBean(one).equals(CallLocalValues.byBean(other))
				&& withoutIdentity(one).equals(withoutIdentity(other));
	}

	private static Map<Object, Object> withoutIdentity(Context values) {
		Map<Object, Object> others = new HashMap<>();
		SecurityContexts.replace(values, Context.empty()).delete(RpcCallLocal.class).forEach(others::put);
		return others;
	}

	/** Return whether the values of this thread are those of the caller. */
	boolean includeThread(ContextView thread) {
		ThreadScope outer = this.reactor.getOrDefault(ThreadScope.class, null);
		return ownsThread() || ((outer == null || outer.isEntered())
				&& InternalRpcContext.areOfSameCall(RpcContext.current(), this.caller.context())
				&& !areOfOtherCaller(thread));
	}

	/** Return whether the caller's own code has set up this thread. */
	private boolean ownsThread() {
		RpcContext handled = this.caller.handled();
		if (handled != null && InternalRpcContext.isEntered(handled)) {
			return true;
		}
		if (this.caller.isCaptured() || this.caller.isPassedOn(this.reactor)
				|| (handled != null && InternalRpcContext.hasEnteredOtherThan(handled))) {
			return false;
		}
		ThreadScope outer = this.reactor.getOrDefault(ThreadScope.class, null);
		return (outer != null) ? outer.isEntered() : InternalRpcContext.areOfSameCall(RpcContext.current(), handled);
	}

	private boolean areOfOtherCaller(ContextView values) {
		RpcContext handled = this.caller.handled();
		RpcContext found = InternalRpcContext.handled(RpcContext.from(values));
		if ((found != null && !InternalRpcContext.areOfSameCall(found, handled))
				|| SecurityContexts.haveOtherUser(values, user())) {
			return true;
		}
		CallLocalValues locals = CallLocalValues.in(values);
		if (locals == null) {
			return false;
		}
		// Outside of handlers, only their values distinguish anonymous callers
		return !InternalRpcContext.areOfSameCall(locals.call(), handled)
				|| (handled == null && user().isEmpty() && !locals.byBean().equals(this.caller.values()));
	}

	/**
	 * Return the caller's thread-locals.
	 * @param thread the values of this thread, or none if they are another caller's
	 */
	Context forThreads(Context thread) {
		if (!ownsThread()) {
			// A caller without a trace joins that of the subscription
			Context traced = ThreadLocals.observation(this.reactor).putAll(stored().readOnly());
			return identify(traced.putAll(thread.readOnly()).putAll(ofSubscriber()), user());
		}
		// The code of a handler may have replaced the verified user
		boolean keepsUser = this.caller.user() == null && SecurityContexts.user(thread) != null;
		return identify(withTrace(thread), keepsUser ? SecurityContexts.in(thread) : user());
	}

	// A thread that has only made a handler's context current lacks its observation
	private Context withTrace(Context thread) {
		RpcContext handled = this.caller.handled();
		return (handled == null || InternalRpcContext.isEntered(handled) || !ThreadLocals.observation(thread).isEmpty())
				? thread : thread.putAll(ThreadLocals.observation(stored()).readOnly());
	}

	/** Return the subscriber's context, in which further calls find the same caller. */
	Context forPublishers(ContextView threadLocals) {
		Context merged = Context.of(threadLocals).putAll(subscriber().readOnly());
		// A user that the application has written to the subscriber's context stays
		ContextView user = (this.caller.user() == null) ? Context.of(user()).putAll(SecurityContexts.in(merged))
				: user();
		Context values = identify(merged, user).put(ResolvedCaller.class, this.caller);
		RpcContext context = this.caller.context();
		if (this.caller.origin() == Origin.THREAD && this.caller.user() != null
				&& !this.reactor.hasKey(RpcContext.class)) {
			// The thread's context would take precedence over the subscriber's user
			return SecurityContexts.hasReactive(this.reactor) ? values.delete(RpcContext.class) : values;
		}
		return (context != null && this.caller.origin() == Origin.ARGUMENT)
				? InternalRpcContext.writeCaller(context, values) : values;
	}

	// Calls would ignore changed values if a captured context became current
	private ContextView ofSubscriber() {
		Context values = ThreadLocals.of(subscriber());
		return this.caller.isCaptured() ? values.delete(RpcContext.class) : values;
	}

	private Context subscriber() {
		Context values = Context.of(this.reactor);
		return (this.caller.isPassedOn(this.reactor) && areOfOtherCaller(values))
				? withOptions(ThreadLocals.removeFrom(values, (value) -> true).delete(CallSpan.class)) : values;
	}

	private Context withOptions(Context values) {
		RpcContext options = this.caller.options();
		return (options != null && this.caller.origin() == Origin.SUBSCRIBER) ? values.put(RpcContext.class, options)
				: values;
	}

	@SuppressWarnings("try")
	private Context stored() {
		RpcContext context = this.caller.context();
		RpcContext handled = this.caller.handled();
		IncomingCall call = (handled != null) ? InternalRpcContext.call(handled) : null;
		if (call == null) {
			// replaceIn adds the call-local values with the application's own entries
			return (context != null) ? ThreadLocals.of(InternalRpcContext.values(context)).delete(RpcCallLocal.class)
					: Context.empty();
		}
		try (RpcContext.Scope scope = call.enterQuietly()) {
			return ThreadLocals.captureRegistered();
		}
	}

	private Context identify(Context values, ContextView user) {
		RpcContext current = current(RpcContext.from(values));
		Context named = (current != null) ? values.put(RpcContext.class, current) : values.delete(RpcContext.class);
		return new CallLocalValues(this.caller.values(), this.caller.handled(), true)
			.replaceIn(SecurityContexts.replace(named, user));
	}

	// Does not add a captured context, with which calls would ignore changed values
	private @Nullable RpcContext current(@Nullable RpcContext found) {
		RpcContext owner = InternalRpcContext.caller(found);
		RpcContext handled = this.caller.handled();
		if (found != null && owner == null) {
			return (this.caller.user() == null) ? InternalRpcContext.within(found, handled) : found;
		}
		return (found != null && (owner == this.caller.context() || owner == handled)) ? found : handled;
	}

	private ContextView user() {
		ContextView user = this.caller.user();
		if (user != null) {
			return user;
		}
		return (SECURITY != null
				&& CallIdentity.of(Objects.requireNonNull(this.caller.handled())) instanceof Caller verified)
						? SECURITY.putInto(Context.empty(), verified) : Context.empty();
	}

}
