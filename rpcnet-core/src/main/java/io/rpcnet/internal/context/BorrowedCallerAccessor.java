package io.rpcnet.internal.context;

import java.util.Map;

import io.micrometer.context.ThreadLocalAccessor;
import org.jspecify.annotations.Nullable;
import reactor.util.context.ContextView;

import io.rpcnet.CallerDoubt;
import io.rpcnet.CallerDoubt.Reason;
import io.rpcnet.CallerSnapshot;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;

/**
 * Marks the thread-locals that context propagation copies from a thread which may work
 * for another caller, or whose code has lost its caller. The mark travels with them to a
 * task or a Reactor context, where the stack no longer shows the reason. Registered as a
 * service.
 */
public final class BorrowedCallerAccessor implements ThreadLocalAccessor<Object> {

	static final Object KEY = BorrowedCallerAccessor.class;

	/** Copies thread-locals. Other classes only read a value in order to restore it. */
	private static final String COPYING = "io.micrometer.context.DefaultContextSnapshotFactory";

	private static final StackWalker walker = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

	/** A {@link Borrowed}, or the {@link CallerDoubt} about a lost caller. */
	private static final ThreadLocal<@Nullable Object> marks = new ThreadLocal<>();

	/** Return why a caller of this thread was in doubt when it was copied, or null. */
	static @Nullable Reason doubtAbout(CallerSnapshot found) {
		return (marks.get() instanceof Borrowed mark && mark.covers(found, RpcContext.current())) ? mark.reason()
				: null;
	}

	/** Return what the code had lost whose thread-locals this thread has, or null. */
	static @Nullable CallerDoubt lost() {
		return (marks.get() instanceof CallerDoubt lost) ? lost : null;
	}

	/** Like {@link #doubtAbout(CallerSnapshot)}, for a caller of a Reactor context. */
	static @Nullable Reason doubtAbout(CallerSnapshot found, ContextView reactor) {
		return (reactor.getOrDefault(KEY, null) instanceof Borrowed mark
				&& mark.covers(found, RpcContext.from(reactor))) ? mark.reason() : null;
	}

	/**
	 * Remove the mark of this thread.
	 * @return the scope, to be closed on the same thread; null if nothing has changed
	 */
	static RpcContext.@Nullable Scope clear() {
		Object before = marks.get();
		marks.set(null);
		return (before != null) ? () -> marks.set(before) : null;
	}

	/**
	 * Let the mark of this thread apply to a copy of its context.
	 * @return the scope, to be closed on the same thread; null if nothing has changed
	 */
	static RpcContext.@Nullable Scope transfer(RpcContext original, RpcContext copy) {
		if (marks.get() instanceof Borrowed mark && mark.context() == original) {
			marks.set(new Borrowed(mark.caller(), copy, mark.reason()));
			return () -> marks.set(mark);
		}
		return null;
	}

	@Override
	public Object key() {
		return KEY;
	}

	// The type is Object, because a bridge method would be the caller
	@Override
	public @Nullable Object getValue() {
		if (!ThreadCaller.isTracked()) {
			return null;
		}
		Object mark = walker.getCallerClass().getName().equals(COPYING) ? markOfCopy() : null;
		return (mark != null) ? mark : marks.get();
	}

	private static @Nullable Object markOfCopy() {
		CallerSnapshot caller = ThreadCaller.read();
		if (caller.doubt(Reason.SHARED) == null) {
			return ThreadCaller.hasCaller(caller) ? null : ThreadCaller.lost((doubt) -> true);
		}
		Reason reason = ThreadCaller.distrust(caller);
		return (reason != null) ? new Borrowed(caller, RpcContext.current(), reason) : null;
	}

	@Override
	public void setValue(Object mark) {
		marks.set(mark);
	}

	@Override
	public void setValue() {
		if (ThreadCaller.isTracked()) {
			marks.set(null);
		}
	}

	/**
	 * What the original thread had.
	 *
	 * @param caller its caller
	 * @param context its current context, or null
	 * @param reason why the running code may belong to another caller
	 */
	private record Borrowed(CallerSnapshot caller, @Nullable RpcContext context, Reason reason) {

		// The application may have named or set another caller since
		boolean covers(CallerSnapshot found, @Nullable RpcContext current) {
			if (current != this.context && InternalRpcContext.namesCaller(current)) {
				return false;
			}
			boolean user = found.user() != null
					&& this.caller.isSameCaller(found.with(found.source(), found.user(), Map.of()));
			return user || (!found.values().isEmpty()
					&& this.caller.isSameCaller(found.with(found.source(), null, found.values())));
		}

	}

}
