package io.rpcnet.internal.context;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

import io.micrometer.context.ContextRegistry;
import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.CallIdentity;
import io.rpcnet.CallerSnapshot;
import io.rpcnet.CallerSnapshot.Source;
import io.rpcnet.IncomingCall;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcCallLocal;
import io.rpcnet.RpcContext;
import io.rpcnet.ThreadMark;
import io.rpcnet.internal.log.MdcAccessor;

/**
 * Determines the thread-locals of a caller. Its context, user and call-local values
 * always come from its snapshot. Other values, such as a locale, come from the thread and
 * the subscriber, unless those work for another caller.
 *
 * @param caller the caller, which this thread has just resolved
 * @param reactor the context of the subscriber
 */
record CallerValues(CallerSnapshot caller, ContextView reactor) {

	static {
		// An application without services has not registered it
		MdcAccessor.register(ContextRegistry.getInstance());
	}

	/** Return whether two sets of thread-locals look the same to application code. */
	static boolean areEqual(Context one, Context other) {
		return Objects.equals(SecurityContexts.held(one), SecurityContexts.held(other))
				&& CallLocalValues.byBean(one).equals(CallLocalValues.byBean(other))
				&& withoutIdentity(one).equals(withoutIdentity(other));
	}

	private static Map<Object, Object> withoutIdentity(Context values) {
		Map<Object, Object> others = new HashMap<>();
		SecurityContexts.replace(values, null).delete(RpcCallLocal.class).forEach(others::put);
		return others;
	}

	/** Return whether this thread has a call, a user or a value that a caller lacks. */
	static boolean threadHasOtherThan(CallerSnapshot caller) {
		return !isEntered(caller) && areOfOtherCaller(caller, RpcContext.current(),
				SecurityContexts.held(SecurityContexts.ofThread()), CallLocalAccessor.ofThread());
	}

	// Each part counts, because a context may have been put over those of another caller
	private static boolean areOfOtherCaller(CallerSnapshot caller, @Nullable RpcContext context,
			@Nullable CallIdentity user, @Nullable CallLocalValues values) {
		CallerSnapshot named = InternalRpcContext.caller(context);
		CallerSnapshot owner = (values != null && values.owner() != null) ? values.owner() : named;
		RpcContext call = (owner != null && owner.call() != null) ? owner.call()
				: (named != null) ? named.call() : null;
		CallerSnapshot found = new CallerSnapshot(Source.THREAD, (call != null) ? call : caller.call(), user,
				(values != null) ? values.byBean() : Map.of(), Context.empty(), null, null);
		return !found.isEmpty() && !caller.isSameCaller(found);
	}

	private static boolean isEntered(CallerSnapshot caller) {
		return caller.call() != null && InternalRpcContext.isEntered(caller.call());
	}

	/** Return whether the values of this thread are those of the caller. */
	boolean includeThread() {
		RpcContext call = this.caller.call();
		if (isEntered(this.caller)) {
			return true;
		}
		CallerSnapshot outer = InternalRpcContext.writtenCaller(this.reactor);
		boolean leftScope = outer != null && outer.scope() != null && ThreadMark.current().caller() != outer;
		boolean sameCall = (call == null)
				|| (RpcContext.handled() != null && !InternalRpcContext.hasEnteredOtherThan(call));
		return !leftScope && sameCall && !threadHasOtherThan(this.caller);
	}

	/**
	 * Return the caller's thread-locals.
	 * @param thread the values of this thread, or null if they are another caller's
	 */
	Context forThreads(@Nullable Context thread) {
		if (thread == null || (this.caller.isPassedOn() && !isEntered(this.caller))) {
			// A caller without a trace joins that of the subscription
			Context values = ThreadLocals.observation(this.reactor).putAll(stored().readOnly());
			return identify(values.putAll(((thread != null) ? thread : Context.empty()).readOnly())
				.putAll(ThreadLocals.of(subscriber()).readOnly()), this.caller.user());
		}
		// The code of a handler may have replaced the verified user
		CallIdentity replaced = hasVerifiedUser() ? SecurityContexts.held(thread) : null;
		return identify(withTrace(thread), (replaced != null) ? replaced : this.caller.user());
	}

	private boolean hasVerifiedUser() {
		return this.caller.call() != null && this.caller.user() == CallIdentity.of(this.caller.call());
	}

	// A thread that has only made a handler's context current lacks its observation
	private Context withTrace(Context thread) {
		return (this.caller.call() == null || isEntered(this.caller) || !ThreadLocals.observation(thread).isEmpty())
				? thread : thread.putAll(ThreadLocals.observation(stored()).readOnly());
	}

	/** Return the subscriber's context, in which further calls find the same caller. */
	Context forPublishers(ContextView threadLocals) {
		Context merged = Context.of(threadLocals).putAll(subscriber().readOnly());
		// A user that the application has written to the subscriber's context stays
		CallIdentity written = hasVerifiedUser() ? SecurityContexts.in(merged) : null;
		return InternalRpcContext.writeCaller(this.caller,
				identify(merged, (written != null) ? written : this.caller.user()));
	}

	private Context subscriber() {
		Context values = Context.of(this.reactor);
		boolean foreign = (this.caller.isPassedOn() || this.caller.doubt() != null) && areOfOtherCaller(this.caller,
				RpcContext.from(values), SecurityContexts.held(values), CallLocalValues.in(values));
		return foreign ? ThreadLocals.removeFrom(values, (value) -> true)
			.delete(CallSpan.class)
			.putNonNull(RpcContext.class, CallerResolver.options(this.caller, values)) : values;
	}

	@SuppressWarnings("try")
	private Context stored() {
		IncomingCall call = (this.caller.call() != null) ? InternalRpcContext.call(this.caller.call()) : null;
		if (call == null) {
			return ThreadLocals.of(this.caller.entries());
		}
		try (RpcContext.Scope scope = call.enterQuietly()) {
			return ThreadLocals.captureRegistered();
		}
	}

	private Context identify(Context values, @Nullable CallIdentity user) {
		RpcContext current = current(RpcContext.from(values));
		Context named = (current != null) ? values.put(RpcContext.class, current) : values.delete(RpcContext.class);
		return CallLocalValues.of(this.caller)
			.replaceIn(SecurityContexts.replace(named.delete(BorrowedCallerAccessor.KEY), user));
	}

	/**
	 * Return the context that is current in the caller's code: its options, or its call.
	 */
	private @Nullable RpcContext current(@Nullable RpcContext found) {
		RpcContext call = this.caller.call();
		CallerSnapshot owner = InternalRpcContext.caller(found);
		boolean own = owner == null || this.caller.isSameCaller(owner.with(Source.THREAD, owner.user(), Map.of()));
		RpcContext options = (own && found != null && found.peer() == null) ? found : null;
		if (call != null && hasVerifiedUser()) {
			return (options != null) ? InternalRpcContext.within(options, InternalRpcContext.caller(call))
					: (own && found != null) ? found : call;
		}
		// Only a context can say that the caller is the application, or not the handler's
		if (call != null || this.caller.user() == CallIdentity.APPLICATION) {
			return InternalRpcContext.within((options != null) ? options : RpcContext.builder().build(), this.caller);
		}
		return (options != null && owner != null) ? InternalRpcContext.within(options, null) : options;
	}

}
