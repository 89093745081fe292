package io.rpcnet.internal.context;

import org.jspecify.annotations.Nullable;
import reactor.util.context.ContextView;

import io.rpcnet.CallerDoubt;
import io.rpcnet.CallerDoubt.Reason;
import io.rpcnet.CallerSnapshot;
import io.rpcnet.CallerSnapshot.Source;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;
import io.rpcnet.ThreadMark;

/**
 * Finds the caller for each subscription that one invocation of a method causes. A retry
 * looks like another subscriber, so it must not get the caller of an earlier
 * subscription. But it must not become anonymous either. Thread-safe.
 */
public final class CallerLookup {

	private final CallerResolver resolver;

	private final @Nullable RpcContext given;

	private final boolean scoped;

	/** The caller of all subscriptions, or null. */
	private @Nullable CallerSnapshot fixed;

	/** The caller that the thread of a coroutine has, or null. */
	private @Nullable CallerSnapshot ofCoroutine;

	/** What the invocation or a subscription has had from its thread, or null. */
	private volatile @Nullable CallerDoubt seen;

	private volatile boolean subscribed;

	/**
	 * Create a lookup, and call one of its {@code for} methods on the invoking thread.
	 * @param given the context argument, or null
	 * @param scoped whether a {@link CallerScope} passes the caller on to other calls
	 */
	public CallerLookup(CallerResolver resolver, @Nullable RpcContext given, boolean scoped) {
		this.resolver = resolver;
		this.given = given;
		this.scoped = scoped;
	}

	/**
	 * Resolve the caller now, because the result has no subscriber of the application.
	 */
	public CallerLookup forInvocation(ContextView reactor) {
		this.fixed = resolve(reactor);
		return this;
	}

	/** Remember whether the thread that creates a publisher has a caller. */
	public CallerLookup forPublisher() {
		if (!InternalRpcContext.namesCaller(this.given) && this.resolver.isTracking()) {
			CallerDoubt doubt = ThreadCaller.read().doubt(Reason.LOST);
			this.seen = (doubt != null) ? doubt : ThreadMark.current().lost();
		}
		return this;
	}

	/** Remember the values of this thread, which a coroutine may have set. */
	public CallerLookup forCoroutine() {
		if (!InternalRpcContext.namesCaller(this.given) && this.resolver.sendsValues()) {
			this.ofCoroutine = ThreadCaller.find(null, CallerDoubt::values);
		}
		return this;
	}

	/** Return the caller of a subscription. */
	public CallerSnapshot resolve(ContextView reactor) {
		if (this.fixed != null) {
			return this.fixed;
		}
		// A job may use the same publisher as a user before it, but starts its own chain
		boolean reused = this.subscribed && this.seen != null && ThreadCaller.read().isEmpty()
				&& SharedResults.isIn(SharedResults.Role.SUBSCRIBING);
		this.subscribed = true;
		CallerSnapshot caller = this.resolver.resolve(this.given, reactor, reused ? null : this.seen, this.scoped);
		if (caller.source() == Source.THREAD && this.seen == null) {
			this.seen = caller.doubt(Reason.LOST);
		}
		return conflictsWithCoroutine(caller) ? CallerSnapshot.unknown(new CallerDoubt(Reason.CONFLICT, false, true))
				: caller;
	}

	private boolean conflictsWithCoroutine(CallerSnapshot caller) {
		CallerSnapshot thread = this.ofCoroutine;
		return thread != null && !thread.values().isEmpty() && caller.doubt() == null
				&& caller.source() != Source.CAPTURED && thread.incoming() == caller.incoming()
				&& !caller.isSameCaller(thread.with(Source.THREAD, null, thread.values()));
	}

}
