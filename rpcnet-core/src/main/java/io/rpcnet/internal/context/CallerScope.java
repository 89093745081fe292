package io.rpcnet.internal.context;

import java.util.concurrent.Executor;

import io.micrometer.context.integration.Slf4jThreadLocalAccessor;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.CallLabels;
import io.rpcnet.CallerDoubt;
import io.rpcnet.CallerSnapshot;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;
import io.rpcnet.ThreadMark;

/**
 * Gives application code the thread-locals of a caller: interceptors, fallbacks, the
 * stages of futures and the functions of broadcasts. They replace those of the thread
 * that runs the code, which may work for another caller.
 */
@NullUnmarked
public final class CallerScope {

	private final CallerSnapshot caller;

	private final Context threadLocals;

	/** A trace without an observation, or null. */
	private final @Nullable CallSpan trace;

	private final ThreadMark mark;

	private final Start start;

	/**
	 * Create the scope of a caller, on the thread that has resolved it.
	 * @param reactor the context of the subscriber
	 * @param unobserved the trace of this thread, if it has no observation
	 */
	public CallerScope(CallerSnapshot caller, ContextView reactor, @Nullable CallSpan unobserved) {
		this.caller = new CallerSnapshot(caller.source(), caller.call(), caller.user(), caller.values(),
				caller.entries(), caller.doubt(), this::enterWithoutFrame);
		this.mark = new ThreadMark(this.caller, caller.doubt(), SharedResults.OWNED);
		CallerValues values = new CallerValues(this.caller, reactor);
		Context thread = ThreadLocals.capture();
		boolean own = values.includeThread();
		this.threadLocals = values.forThreads(own ? thread : null);
		boolean unchanged = CallerValues.areEqual(thread, this.threadLocals);
		this.start = unchanged ? Start.UNCHANGED : own ? Start.OWN_THREAD : Start.OTHER_THREAD;
		this.trace = (this.start != Start.OTHER_THREAD) ? unobserved : null;
	}

	/**
	 * Hide the caller that this thread works for, while it may run code of other callers.
	 * @param lost what the calls of that code lack, or null for nothing
	 * @return the scope, to be closed on the same thread; it restores the same objects
	 */
	public static RpcContext.Scope hide(@Nullable CallerDoubt lost) {
		RpcContext.Scope opened = nest(CallLabels.hideMdc(), ThreadLocals.replace(Context.empty(), false));
		opened = nest(opened, SecurityContexts.hide());
		RpcContext before = RpcContext.current();
		InternalRpcContext.setCurrent(null);
		opened = nest(opened, () -> InternalRpcContext.setCurrent(before));
		return nest(opened, new ThreadMark(null, lost, SharedResults.OWNED).set());
	}

	/** Run code without any thread-locals, because it may belong to any caller. */
	public static <R, X extends Throwable> R callAsNobody(@Nullable CallerDoubt lost, Code<R, X> code) throws X {
		return inside(enter(Context.empty(), new ThreadMark(null, lost, SharedResults.OWNED),
				CallerValues.threadHasOtherThan(CallerSnapshot.ANONYMOUS)), code);
	}

	public CallerSnapshot caller() {
		return this.caller;
	}

	/**
	 * Return whether this thread has the values, apart from what its code has changed.
	 */
	public boolean isEntered() {
		CallerSnapshot current = InternalRpcContext.caller(RpcContext.current());
		return ThreadMark.current().caller() == this.caller
				&& ((current != null) ? current.incoming() : null) == this.caller.incoming();
	}

	/** Return whether the thread that has created this scope had exactly its values. */
	public boolean changesNothing() {
		return this.start == Start.UNCHANGED;
	}

	/** Run code in this scope, on any thread. */
	public <R, X extends Throwable> R call(Code<R, X> code) throws X {
		return inside(enter(this.threadLocals), code);
	}

	/**
	 * Run code in this scope, from the method that has created it. If the thread has the
	 * caller's values anyway, changes to them outlast the scope, as after an ordinary
	 * method call.
	 */
	public <R, X extends Throwable> R callHere(Code<R, X> code) throws X {
		return inside(changesNothing() ? this.mark.set() : enter(this.threadLocals), code);
	}

	/**
	 * Run a later step of a subscription in this scope, on any thread.
	 * @param reactor has what earlier steps have written
	 */
	public <R, X extends Throwable> R resume(ContextView reactor, Code<R, X> code) throws X {
		// Automatic propagation restores the values of the context, but not the MDC
		return inside(ReactorPropagation.isAutomatic()
				? enter(copy(Slf4jThreadLocalAccessor.KEY, this.threadLocals, Context.empty()).putAll(reactor), true)
				: enter(copy(InternalRpcContext.OBSERVATION_KEY, reactor, this.threadLocals)), code);
	}

	private static Context copy(String key, ContextView from, Context to) {
		return to.putNonNull(key, from.getOrDefault(key, null));
	}

	/**
	 * Return what runs code with the current state of this thread, from within a scope
	 * that it enters next.
	 * @param replaced whether that scope replaces the thread-locals
	 */
	public static Executor wayBack(boolean replaced) {
		ThreadMark outer = ThreadMark.current();
		Context values = replaced ? ThreadLocals.capture() : null;
		return (code) -> outside((values != null) ? enter(values, outer, true) : outer.set(), code);
	}

	/**
	 * Add the caller to the subscriber's context. Calls with the result have this caller
	 * on any thread, even if it is anonymous.
	 */
	public Context putInto(Context subscriber) {
		Context context = new CallerValues(this.caller, subscriber).forPublishers(this.threadLocals);
		return (this.trace != null && !context.hasKey(CallSpan.class)) ? this.trace.putInto(context) : context;
	}

	// SharedResults looks for the frames of these two methods
	private static <R, X extends Throwable> R inside(RpcContext.Scope entered, Code<R, X> code) throws X {
		try (entered) {
			return code.call();
		}
	}

	private static void outside(RpcContext.Scope left, Runnable code) {
		try (left) {
			code.run();
		}
	}

	private RpcContext.Scope enterWithoutFrame() {
		return nest(enter(this.threadLocals), ThreadCaller.claim(this.caller));
	}

	private RpcContext.Scope enter(ContextView values) {
		return enter(values, this.start == Start.OTHER_THREAD || CallerValues.threadHasOtherThan(this.caller));
	}

	private RpcContext.Scope enter(ContextView values, boolean foreign) {
		RpcContext.Scope opened = enter(values, this.mark, foreign);
		try {
			return (this.trace != null) ? nest(opened, this.trace.makeCurrent()) : opened;
		}
		catch (Throwable ex) {
			opened.close();
			throw ex;
		}
	}

	private static RpcContext.Scope enter(ContextView values, ThreadMark mark, boolean foreign) {
		RpcContext.Scope opened = nest(CallLabels.saveMdc(), mark.set());
		try {
			if (foreign) {
				// A tracer sets its MDC keys again only if the span changes
				opened = nest(opened, ThreadLocals.only(Context.empty()));
				opened = nest(opened, CallLabels.hideMdc());
			}
			return nest(opened, ThreadLocals.only(values));
		}
		catch (Throwable ex) {
			opened.close();
			throw ex;
		}
	}

	/** Return a scope that closes two, either of which may be null. */
	public static RpcContext.Scope nest(RpcContext.@Nullable Scope outer, RpcContext.@Nullable Scope inner) {
		return () -> {
			try (outer) {
				if (inner != null) {
					inner.close();
				}
			}
		};
	}

	/**
	 * Code of the application.
	 *
	 * @param <R> the type of its result
	 * @param <X> the type of its checked exceptions
	 */
	public interface Code<R, X extends Throwable> {

		@Nullable R call() throws X;

	}

	/** The state of the thread on which the caller was resolved. */
	private enum Start {

		/** It had exactly the values of the scope. */
		UNCHANGED,

		/** It worked for the caller, but some values differed. */
		OWN_THREAD,

		/** It worked for another caller, or for none. */
		OTHER_THREAD

	}

}
