package io.rpcnet.internal.context;

import java.util.Map;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.CallerDoubt;
import io.rpcnet.CallerDoubt.Reason;
import io.rpcnet.CallerSnapshot;
import io.rpcnet.CallerSnapshot.Source;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcCallLocal;
import io.rpcnet.RpcContext;
import io.rpcnet.ThreadMark;
import io.rpcnet.client.RelayFrom;

/**
 * Resolves the caller on whose behalf the calls of a contract are made, by the rule that
 * {@link RelayFrom} states. Thread-safe.
 *
 * @param explicitKey the property that rules out the thread as a source, or null
 * @param relays whether the calls relay tokens
 * @param anyRelays whether those of any contract of the application do
 * @param locals the application's beans, or null if the calls send no values
 */
public record CallerResolver(@Nullable String explicitKey, boolean relays, boolean anyRelays,
		@Nullable CallLocals locals) {

	/** For an application that relays no tokens, and sends no values. */
	public static final CallerResolver NONE = new CallerResolver(null, false, false, null);

	/** Return the values that the filters of a request have set, on either web stack. */
	public static Map<RpcCallLocal<?>, Object> requestValues(ContextView reactor) {
		return CallLocalValues.byBean(reactor);
	}

	/**
	 * Return the caller of a call that sends neither its token nor its values, and only
	 * inherits from its incoming call.
	 * @param given the context argument, or null
	 * @param reactor the context of the subscriber
	 */
	public static CallerSnapshot locate(@Nullable RpcContext given, ContextView reactor) {
		CallerSnapshot found = InternalRpcContext.namesCaller(given) ? InternalRpcContext.caller(given) : null;
		if (found != null) {
			return found;
		}
		RpcContext context = RpcContext.from(reactor);
		found = InternalRpcContext.namesCaller(context) ? InternalRpcContext.caller(context)
				: InternalRpcContext.writtenCaller(reactor);
		if (found != null) {
			return found;
		}
		found = InternalRpcContext.caller(context);
		found = (found != null) ? found : InternalRpcContext.caller(RpcContext.current());
		return (found != null) ? ThreadCaller.unlessLent(found.with(Source.THREAD, found.user(), found.values()))
				: CallerSnapshot.ANONYMOUS;
	}

	/** Return the context that the application has set for calls without one, or null. */
	public static @Nullable RpcContext options(CallerSnapshot caller, ContextView reactor) {
		RpcContext found = RpcContext.from(reactor);
		if (found == null) {
			CallerSnapshot written = InternalRpcContext.writtenCaller(reactor);
			// An enclosing scope has written the options of its own thread
			found = (written == null || written.scope() == null) ? RpcContext.current() : null;
		}
		// The metadata of an incoming call is only forwarded as an argument
		CallerSnapshot owner = (found != null && found.peer() == null) ? InternalRpcContext.caller(found) : null;
		boolean foreign = owner != null && owner.call() != null && owner.incoming() != caller.incoming();
		return (found == null || found.peer() != null || foreign) ? null : found;
	}

	public boolean isExplicit() {
		return this.explicitKey != null;
	}

	/** Return whether the application has beans whose values calls send. */
	public boolean sendsValues() {
		return this.locals != null && !this.locals.isEmpty();
	}

	/**
	 * Return whether these calls, or those that follow them, send anything of a caller.
	 */
	public boolean isTracking() {
		return this.anyRelays || sendsValues();
	}

	/**
	 * Resolve a caller.
	 * @param given the context argument, or null
	 * @param reactor the context of the subscriber or the coroutine
	 * @param lost what the code is known to have had on a thread, or null
	 * @param scoped whether a {@link CallerScope} passes the caller on to other calls
	 * @return the caller, which {@link #check} rejects if it is unknown
	 */
	public CallerSnapshot resolve(@Nullable RpcContext given, ContextView reactor, @Nullable CallerDoubt lost,
			boolean scoped) {
		CallerSnapshot named = InternalRpcContext.namesCaller(given) ? InternalRpcContext.caller(given) : null;
		if (named != null) {
			return update(named, Context.empty());
		}
		CallerSnapshot written = InternalRpcContext.writtenCaller(reactor);
		if (written != null) {
			return update(isExplicit() ? written : reconcile(written, reactor), reactor);
		}
		CallerSnapshot copied = ThreadCaller.read(reactor);
		boolean copiedUser = copied.user() != null && !SecurityContexts.hasReactive(reactor);
		if (copiedUser || InternalRpcContext.caller(RpcContext.from(reactor)) != null
				|| CallLocalValues.in(reactor) != null) {
			return ofCopy(copied, reactor);
		}
		Predicate<CallerDoubt> matters = scoped ? (doubt) -> isTracking() : this::affects;
		return supplement(ThreadCaller.find(lost, matters), reactor);
	}

	/**
	 * Choose between the written caller and one in the entry for the thread's context.
	 */
	private static CallerSnapshot reconcile(CallerSnapshot written, ContextView reactor) {
		RpcContext context = RpcContext.from(reactor);
		CallerSnapshot other = InternalRpcContext.namesCaller(context) ? InternalRpcContext.caller(context) : null;
		if (other == null || other == written) {
			return written;
		}
		if (other.call() != null && other.incoming() == written.incoming()) {
			// A context of the same call may have an earlier deadline, or other values
			return (written.scope() == null) ? other : written;
		}
		boolean copied = context == RpcContext.current() && SharedResults.handOff() > SharedResults.OWNED;
		return (copied || (written.isSameCaller(other) && other.isSameCaller(written))) ? written
				: CallerSnapshot.unknown(new CallerDoubt(Reason.CONFLICT, true, true));
	}

	/** Apply what the code of a caller has changed since it was named or written. */
	private CallerSnapshot update(CallerSnapshot caller, ContextView reactor) {
		if (isExplicit() || (caller.source() == Source.CAPTURED && caller.scope() == null)) {
			return caller;
		}
		CallLocalValues entry = CallLocalValues.in(reactor);
		// The other entries of a caller that was passed on may be those of another
		boolean ownsEntries = (entry != null) ? entry.belongTo(caller) : !caller.isPassedOn();
		CallLocalValues live = (caller.source() == Source.HANDLER || ThreadMark.current().caller() == caller)
				? CallLocalAccessor.ofThread() : null;
		Map<RpcCallLocal<?>, Object> values = (live != null && (caller.scope() != null || live.belongTo(caller)))
				? live.byBean() : (ownsEntries && entry != null) ? entry.byBean() : caller.values();
		CallerSnapshot updated = caller.with(caller.source(), caller.user(), values);
		return (ownsEntries && caller.source() != Source.CAPTURED) ? override(updated, reactor, caller.call() == null)
				: updated;
	}

	/** Return the caller whose thread-locals were copied to a subscriber's context. */
	private CallerSnapshot ofCopy(CallerSnapshot copied, ContextView reactor) {
		CallerSnapshot caller = ThreadCaller.unless(BorrowedCallerAccessor.doubtAbout(copied, reactor), copied);
		CallerSnapshot named = InternalRpcContext.caller(RpcContext.from(reactor));
		boolean overridable = caller.doubt() == null && (named == null || named.source() == Source.HANDLER);
		return overridable ? override(caller, reactor, false) : caller;
	}

	/** Add what the application has written to the caller of the thread. */
	private CallerSnapshot supplement(CallerSnapshot ofThread, ContextView reactor) {
		CallerSnapshot caller = override(ofThread, reactor, true);
		CallerDoubt doubt = caller.doubt();
		if (doubt == null) {
			return caller;
		}
		CallerDoubt left = CallerDoubt.of(doubt.reason(), doubt.token() && caller.user() == null,
				doubt.values() && caller.values().isEmpty());
		return (left != null) ? CallerSnapshot.unknown(left)
				: CallerSnapshot.ANONYMOUS.with(Source.THREAD, caller.user(), caller.values());
	}

	/** Apply the reactive user, and the entries of the application's own accessors. */
	private CallerSnapshot override(CallerSnapshot caller, ContextView reactor, boolean user) {
		if (reactor.isEmpty()) {
			return caller;
		}
		return caller.with(caller.source(),
				(user && SecurityContexts.hasReactive(reactor)) ? SecurityContexts.in(reactor) : caller.user(),
				sendsValues() ? CallLocalValues.overrideBy(reactor, caller.values()) : caller.values());
	}

	private boolean affects(CallerDoubt doubt) {
		// A cycle of beans causes a warning, and must not fail the startup
		return (doubt.token() && this.relays)
				|| (doubt.values() && this.locals != null && sendsValues() && this.locals.isComplete());
	}

	/**
	 * Check that a call may be made on behalf of a caller.
	 * @throws IllegalStateException if the caller is unknown, or if explicit mode rules
	 * out its source
	 */
	public void check(String route, CallerSnapshot caller) {
		boolean forbidden = isExplicit() && caller.source() == Source.THREAD;
		CallerDoubt doubt = forbidden ? caller.doubt(Reason.SHARED) : caller.doubt();
		if (doubt == null || !affects(doubt)) {
			return;
		}
		throw !forbidden ? doubt.toException("'%s' was not called".formatted(route)) : new IllegalStateException(
				("'%s' was not called, because only the thread has %s, and '%s' is 'explicit'. "
						+ "Pass the handler's RpcContext or the result of RpcContext.capture() as an argument, or, if the method returns a Mono or Flux, add "
						+ "contextWrite(context::putInto). For an anonymous call, pass a context that "
						+ "was captured without a user.")
					.formatted(route, (doubt.token() && this.relays) ? "a token" : "a value of an RpcCallLocal",
							this.explicitKey));
	}

	/**
	 * Add the caller's values to the context of a call.
	 * @param chosen the context that the caller has chosen, or null
	 */
	public @Nullable RpcContext withValues(CallerSnapshot caller, @Nullable RpcContext chosen) {
		CallLocals beans = this.locals;
		return (beans != null && sendsValues()) ? beans.send(caller.values(), chosen) : chosen;
	}

}
