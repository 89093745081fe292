package io.rpcnet.internal.context;

import java.util.Map;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.CallIdentity;
import io.rpcnet.CallerDoubt;
import io.rpcnet.CallerDoubt.Reason;
import io.rpcnet.CallerSnapshot;
import io.rpcnet.CallerSnapshot.Source;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcCallLocal;
import io.rpcnet.RpcContext;
import io.rpcnet.ThreadCallers;
import io.rpcnet.ThreadMark;
import io.rpcnet.internal.context.SharedResults.Attempt;
import io.rpcnet.internal.context.SharedResults.Role;

/**
 * The caller of the current thread, and whether the running code may use it.
 * {@link RpcContext} loads this class by its name.
 */
public final class ThreadCaller implements ThreadCallers {

	/** Whether any application relays tokens, because a context belongs to none. */
	private static volatile boolean relaying;

	/** What the requests on WebFlux have had so far, or null for nothing. */
	private static volatile @Nullable CallerDoubt ofRequests;

	/** What the attempts of retried futures have had so far, or null for nothing. */
	private static volatile @Nullable CallerDoubt ofAttempts;

	/** Record that an application relays tokens. */
	public static void enableRelay() {
		relaying = true;
	}

	static boolean isTracked() {
		return relaying || !CallLocalAccessor.isUnused();
	}

	static void recordRequest(CallerSnapshot request) {
		CallerDoubt found = request.doubt(Reason.REQUEST);
		if (found != null && !found.equals(ofRequests)) {
			ofRequests = found.plus(ofRequests);
		}
	}

	/** Return the caller of this thread, whichever code is running. */
	static CallerSnapshot read() {
		return combine(RpcContext.current(), SecurityContexts.in(SecurityContexts.ofThread()),
				CallLocalAccessor.ofThread());
	}

	/** Return the caller whose thread-locals are in a Reactor context. */
	static CallerSnapshot read(ContextView entries) {
		return combine(RpcContext.from(entries), SecurityContexts.in(entries), CallLocalValues.in(entries));
	}

	// Propagation may copy a context without its user or its values
	private static CallerSnapshot combine(@Nullable RpcContext context, @Nullable CallIdentity user,
			@Nullable CallLocalValues values) {
		CallerSnapshot named = InternalRpcContext.caller(context);
		if (named != null) {
			return named.with(Source.THREAD, named.user(),
					(values != null && values.belongTo(named)) ? values.byBean() : named.values());
		}
		return (user == null && values == null) ? CallerSnapshot.ANONYMOUS
				: CallerSnapshot.ANONYMOUS.with(Source.THREAD, user, (values != null) ? values.byBean() : Map.of());
	}

	/**
	 * Return the caller of the running code.
	 * @param lost what the code is known to have had, or null
	 * @param matters selects the doubts that are worth a search of the stack
	 */
	static CallerSnapshot find(@Nullable CallerDoubt lost, Predicate<CallerDoubt> matters) {
		CallerSnapshot found = read();
		if (hasCaller(found)) {
			CallerDoubt atStake = (found.doubt() != null) ? null : found.doubt(Reason.SHARED);
			return (atStake != null && matters.test(atStake)) ? unless(distrust(found), found) : unlessLent(found);
		}
		CallerDoubt doubt = lost(matters);
		doubt = (doubt != null) ? doubt : (lost != null) ? lost : ofController(matters);
		return (doubt != null && matters.test(doubt)) ? CallerSnapshot.unknown(doubt) : found;
	}

	/** Return whether a result of {@link #read()} is a caller, even an anonymous one. */
	static boolean hasCaller(CallerSnapshot found) {
		return !found.isEmpty() || InternalRpcContext.caller(RpcContext.current()) != null;
	}

	/** Return what the code on a thread without a caller is known to lack, or null. */
	static @Nullable CallerDoubt lost(Predicate<CallerDoubt> matters) {
		CallerDoubt doubt = ThreadMark.current().lost();
		doubt = (doubt != null) ? doubt : BorrowedCallerAccessor.lost();
		return (doubt != null) ? doubt : ofAttempt(matters);
	}

	/**
	 * Return a caller of this thread of which calls send nothing. If a scope has lent it
	 * to the thread, other callers' callbacks do not inherit its deadline and request ID.
	 */
	static CallerSnapshot unlessLent(CallerSnapshot found) {
		ThreadMark mark = ThreadMark.current();
		boolean shared = found.call() != null && mark.caller() != null && SharedResults.handOff() > mark.handOff();
		return shared ? CallerSnapshot.ANONYMOUS : found;
	}

	private static @Nullable CallerDoubt ofController(Predicate<CallerDoubt> matters) {
		CallerDoubt doubt = ofRequests;
		return (doubt != null && matters.test(doubt) && !ReactorPropagation.isAutomatic()
				&& ThreadMark.current().caller() == null && SharedResults.isIn(Role.REACTIVE_CONTROLLER)) ? doubt
						: null;
	}

	private static @Nullable CallerDoubt ofAttempt(Predicate<CallerDoubt> matters) {
		CallerDoubt doubt = ofAttempts;
		return (doubt != null && matters.test(doubt) && SharedResults.search().attempt() == Attempt.DETACHED) ? doubt
				: null;
	}

	/**
	 * Return why the running code may not belong to the caller of this thread, or null.
	 */
	static @Nullable Reason distrust(CallerSnapshot found) {
		SharedResults.Found stack = SharedResults.search();
		CallerSnapshot named = InternalRpcContext.caller(RpcContext.current());
		CallerDoubt ofAttempt = (stack.attempt() != Attempt.NONE) ? found.doubt(Reason.RETRY) : null;
		if (ofAttempt != null && (named == null || named.source() != Source.CAPTURED)) {
			ofAttempts = ofAttempt.plus(ofAttempts);
		}
		if (stack.handOff() > ThreadMark.current().handOff()) {
			return Reason.SHARED;
		}
		if (named == null && stack.attempt() == Attempt.DETACHED) {
			return Reason.RETRY;
		}
		boolean inherited = named == null && stack.handOff() == SharedResults.UNOWNED
				&& SecurityContexts.mayBeInherited(found.user());
		return inherited ? Reason.INHERITED : BorrowedCallerAccessor.doubtAbout(found);
	}

	/** Return a caller, or an unknown one if there is a reason to doubt it. */
	static CallerSnapshot unless(@Nullable Reason reason, CallerSnapshot found) {
		CallerDoubt doubt = (reason != null) ? found.doubt(reason) : null;
		return (doubt != null) ? CallerSnapshot.unknown(doubt) : found;
	}

	@Override
	public CallerSnapshot capture() {
		CallerSnapshot found = find(null, (doubt) -> isTracked());
		ContextView trace = (found.doubt() == null) ? ThreadLocals.observation(Context.empty()) : Context.empty();
		CallerSnapshot named = InternalRpcContext.caller(RpcContext.current());
		return new CallerSnapshot(Source.CAPTURED, found.call(), found.user(), found.values(),
				(named != null && named.source() == Source.CAPTURED && trace.isEmpty()) ? found.entries() : trace,
				found.doubt(), null);
	}

	@Override
	public RpcContext.Scope assign(CallerSnapshot caller) {
		CallLocalValues values = CallLocalAccessor.ofThread();
		boolean sets = !CallLocalAccessor.isUnused() && (values == null || !values.belongTo(caller));
		RpcContext.Scope set = sets ? ThreadLocals.add(Context.of(RpcCallLocal.class, CallLocalValues.of(caller)))
				: null;
		RpcContext.Scope user = CallerScope.nest(SecurityContexts.assign(caller), BorrowedCallerAccessor.clear());
		return CallerScope.nest(CallerScope.nest(set, user), claim(null));
	}

	/**
	 * Declare that the running code has given this thread its caller. A scope that has no
	 * frame on the stack needs this.
	 * @param scoped the caller of a {@link CallerScope}, or null
	 * @return the scope, to be closed on the same thread
	 */
	public static RpcContext.Scope claim(@Nullable CallerSnapshot scoped) {
		int handOff = isTracked() ? Math.max(SharedResults.OWNED, SharedResults.handOff()) : SharedResults.OWNED;
		return new ThreadMark(scoped, (scoped != null) ? scoped.doubt() : null, handOff).set();
	}

	/**
	 * Record that this thread delivers a result to code that had a caller.
	 * @param lost what a call of that code lacks, or null for nothing
	 * @return the scope, to be closed on the same thread; null if nothing has changed
	 */
	public static RpcContext.@Nullable Scope complete(@Nullable CallerDoubt lost) {
		ThreadMark mark = (lost != null) ? ThreadMark.current() : null;
		return (mark != null) ? new ThreadMark(mark.caller(), lost, mark.handOff()).set() : null;
	}

}
