package io.rpcnet.internal.client.context;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

import io.micrometer.context.ContextRegistry;
import io.micrometer.context.integration.Slf4jThreadLocalAccessor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Hooks;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.ContextView;

import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;
import io.rpcnet.internal.context.CallLocalAccessor;
import io.rpcnet.internal.context.CallLocalValues;
import io.rpcnet.internal.context.ThreadLocals;
import io.rpcnet.internal.credentials.ResolvedCaller;
import io.rpcnet.internal.credentials.ResolvedCaller.Origin;
import io.rpcnet.internal.log.Printable;

/**
 * Warns once for each method if its calls get the wrong context. Thread-safe.
 * <ul>
 * <li><b>Shared result</b>, for blocking methods and futures: a thread has the context of
 * one call, but runs code that may belong to another: a subscriber of a sink or of a
 * cached publisher, or a stage of a future that the first call has completed. Only the
 * stack shows this.</li>
 * <li><b>Hidden context</b>, for methods that return a publisher: with automatic context
 * propagation, operators replace the thread-locals by the subscriber's context, which is
 * empty after {@code subscribe()} or {@code toFuture()}. The call does not capture them
 * itself, because the subscriber may be shared by several callers.</li>
 * </ul>
 */
public final class ContextWarnings {

	private static final Logger logger = LoggerFactory.getLogger(ContextWarnings.class);

	/** Reactor's classes that signal subscribers of any caller. */
	private static final Pattern SHARING = Pattern.compile("reactor\\.core\\.publisher\\."
			+ "(Sink(One|Empty|Many)|NextProcessor|MonoCache|FluxReplay|FluxPublish\\$).*");

	/** The classes that give a thread the context of the code that they call. */
	private static final Pattern OWNING = Pattern
		.compile("(io\\.rpcnet\\.internal\\.server\\.|%s|%s|reactor\\..*RestoringThreadLocals).*"
			.formatted(Pattern.quote(CallerScope.class.getName()), Pattern.quote(StageScope.class.getName())));

	/**
	 * A stack walk takes microseconds, and the other check reads all thread-locals. So
	 * only this many calls of a method are checked.
	 */
	private static final int CHECKED_CALLS = 200;

	private static final AtomicBoolean reportedCapture = new AtomicBoolean();

	private static final AtomicBoolean reportedRecapture = new AtomicBoolean();

	private final AtomicInteger checksLeft = new AtomicInteger(CHECKED_CALLS);

	private final AtomicBoolean reportedHidden = new AtomicBoolean();

	private final AtomicBoolean reportedResubscription = new AtomicBoolean();

	private final AtomicBoolean reportedDependent = new AtomicBoolean();

	private final AtomicBoolean reportedMove = new AtomicBoolean();

	private final AtomicBoolean reportedOperator = new AtomicBoolean();

	private final AtomicBoolean reportedTwoCallers = new AtomicBoolean();

	private final AtomicBoolean reportedValues = new AtomicBoolean();

	private final AtomicBoolean reportedArgument = new AtomicBoolean();

	private final AtomicBoolean reportedTimeout = new AtomicBoolean();

	private final AtomicBoolean reportedDeadline = new AtomicBoolean();

	/**
	 * Return whether a shared result lies between the current client call and the code
	 * that has set the context of the thread.
	 */
	static boolean isSharedResultOnStack() {
		return StackWalker.getInstance()
			.walk((frames) -> frames.dropWhile((frame) -> isCheck(frame.getClassName()))
				.takeWhile((frame) -> !OWNING.matcher(frame.getClassName()).matches())
				.anyMatch((frame) -> SHARING.matcher(frame.getClassName()).matches()
						|| (frame.getClassName().equals(CompletableFuture.class.getName())
								&& frame.getMethodName().equals("postComplete"))));
	}

	private static boolean isCheck(String className) {
		return className.equals(ContextWarnings.class.getName()) || className.equals(CallerScope.class.getName());
	}

	/**
	 * Warn once if the argument of a call is the context of an incoming call, but the
	 * call is made for another caller, or for none.
	 */
	public void checkArgument(String route, RpcContext given, ResolvedCaller caller) {
		if (given.peer() != null && !this.reportedArgument.get()
				&& !InternalRpcContext.areOfSameCall(given, caller.context())
				&& !this.reportedArgument.getAndSet(true)) {
			logger.warn("'{}' is called with the RpcContext of one call, but takes its token and its RpcCallLocal "
					+ "values from a thread or a subscriber that works for another call, or for none. Call RpcContext.capture() "
					+ "in the handler and pass the result, or set 'rpcnet.client.token.relay-from=explicit'", route);
		}
	}

	/**
	 * Warn once if the argument of a call hides a deadline that the application has set
	 * for the thread, unless the application has chosen a deadline for the argument.
	 */
	public void checkThreadDeadline(String route, RpcContext given) {
		RpcContext current = this.reportedDeadline.get() ? null : RpcContext.current();
		// Read first, so that an equal deadline of the argument does not seem later
		Duration ofThread = (current != null && current.peer() == null) ? current.remaining() : null;
		if (ofThread == null) {
			return;
		}
		Duration ofArgument = given.remaining();
		boolean hidden = ofArgument == null
				|| (InternalRpcContext.inheritsDeadline(given) && ofArgument.compareTo(ofThread) > 0);
		if (hidden && !this.reportedDeadline.getAndSet(true)) {
			logger.warn("'{}' is called with an RpcContext argument, so the deadline that was set with makeCurrent() "
					+ "does not apply. Pass context.mutate().deadlineAfter(time).build() as the argument instead",
					route);
		}
	}

	/** Warn once that the deadline of an incoming call has replaced a shorter timeout. */
	public void warnOfReplacedTimeout(String route, String timeoutKey) {
		if (!this.reportedTimeout.get() && !this.reportedTimeout.getAndSet(true)) {
			logger.warn("'{}' is called with the RpcContext of an incoming call, whose deadline replaces the shorter "
					+ "timeout of '{}'. To apply both, pass the result of RpcContext.capture() instead, or set the "
					+ "deadline with mutate()", route, timeoutKey);
		}
	}

	/**
	 * Warn once if a call takes its context from a thread that delivers a shared result.
	 * The context stays, because a subscriber that belongs to no call may rely on it.
	 */
	public void checkShared(String route) {
		if (this.checksLeft.get() > 0 && RpcContext.handled() != null && this.checksLeft.getAndDecrement() > 0
				&& isSharedResultOnStack() && this.checksLeft.getAndSet(-1) >= 0) {
			logger.warn("'{}' is called while a sink, a cached publisher or a future delivers a result, so it can get "
					+ "the token, RpcCallLocal values, request id and deadline of the call that produced this result. If other callers "
					+ "share the result, return a Mono from the contract's method, which takes them from its "
					+ "subscriber, or set 'rpcnet.client.token.relay-from=explicit'", route);
		}
	}

	/**
	 * Warn once of a call in {@link CallerScope#isInSharedCallback a shared callback}.
	 * Hiding the caller does not protect a call that is sent later, or on another thread.
	 */
	public void warnOfDependent(String route) {
		if (!this.reportedDependent.getAndSet(true)) {
			logger.warn("'{}' is called from the callback of a future or a sink that several users may share. "
					+ "This includes the fallback methods of resilience libraries. The call is anonymous, unless it is sent later, "
					+ "like a Mono or an @Async method: then it can get the token and the RpcCallLocal values of the user "
					+ "who has produced the result. Call RpcContext.capture() before the callback, and pass the result as an argument "
					+ "or with contextWrite(context::putInto). For a fallback, use an RpcFallback", route);
		}
	}

	/** Warn once if a shared callback captures the caller of its thread. */
	static void checkCapture() {
		if (!reportedCapture.get() && isSharedResultOnStack() && !reportedCapture.getAndSet(true)) {
			logger.warn(
					"RpcContext.capture() is called from the callback of a future or a sink that several users may share, "
							+ "so it captures the user who has produced the result. Call it before the callback",
					new IllegalStateException("The stack trace of the callback"));
		}
	}

	/**
	 * Warn once if capturing ignores the values of this thread. They may be another
	 * caller's, because a captured context does not bring its own to a thread.
	 * @param captured the current context
	 */
	static void checkRecapture(RpcContext captured) {
		CallLocalValues current = reportedRecapture.get() ? null : CallLocalAccessor.ofThread();
		if (current != null && !current.areAmong(CallLocalValues.byBean(InternalRpcContext.values(captured)))
				&& !reportedRecapture.getAndSet(true)) {
			logger
				.warn("RpcContext.capture() ignores the RpcCallLocal values of its thread, because a context that was captured "
						+ "with other values is current. To send the new values, capture them outside of that context",
						new IllegalStateException("The stack trace of the capture"));
		}
	}

	/**
	 * Warn once if a call finds no caller on a thread of Reactor or RpcNet. An operator
	 * such as {@code flatMap} has then subscribed to it, possibly for a user whom only
	 * the first thread of the chain had.
	 */
	public void checkOperatorThread(String route, ResolvedCaller caller, ContextView subscriber) {
		if (this.reportedOperator.get() || !Schedulers.isInNonBlockingThread() || !caller.isAnonymous()
				|| Hooks.isAutomaticContextPropagationEnabled()) {
			return;
		}
		boolean knownAnonymous = CallerScope.isAnyEntered() || subscriber.hasKey(ResolvedCaller.class);
		if (!knownAnonymous && !this.reportedOperator.getAndSet(true)) {
			logger
				.warn("'{}' is called without a token or RpcCallLocal values, because an operator such as flatMap runs "
						+ "on the thread {}, which has no caller. Add contextWrite(RpcContext.capture()::putInto) to the end of "
						+ "the chain, even if its calls are meant to be anonymous, or set 'spring.reactor.context-propagation=auto'",
						route, Printable.text(Thread.currentThread().getName()));
		}
	}

	/**
	 * Warn once if the caller that was written to a Reactor context has been replaced by
	 * that of a thread.
	 */
	public void checkReplacedCaller(String route, ResolvedCaller caller, ContextView subscriber) {
		RpcContext written = (caller.origin() == Origin.SUBSCRIBER) ? InternalRpcContext.writtenCaller(subscriber)
				: null;
		if (written == null || written == caller.context()
				|| (caller.handled() != null && InternalRpcContext.areOfSameCall(written, caller.context()))) {
			return;
		}
		if (!this.reportedTwoCallers.getAndSet(true)) {
			logger
				.warn("'{}' is called with the token and the RpcCallLocal values of another caller than that of its chain. "
						+ "Behind a result that several users share, contextCapture() captures the user who has produced it. "
						+ "Move contextCapture() to the end of the chain, or choose the caller with contextWrite(context::putInto)",
						route);
		}
	}

	/**
	 * Warn once if a call sends the values of its Reactor context, although the code that
	 * has invoked the method had changed them.
	 * @param invoked the values of the thread that has invoked the method
	 */
	public void checkChangedValues(String route, CallLocalValues invoked, ResolvedCaller caller,
			ContextView subscriber) {
		CallLocalValues propagated = CallLocalValues.in(subscriber);
		if (propagated == null || (caller.isCaptured() && caller.isPassedOn(subscriber))
				|| !InternalRpcContext.areOfSameCall(invoked.call(), caller.context())) {
			return;
		}
		if (!invoked.areAmong(propagated.byBean()) && !invoked.areAmong(caller.values())
				&& !this.reportedValues.getAndSet(true)) {
			logger.warn("'{}' is called with the RpcCallLocal values of its Reactor context, although its thread has "
					+ "other values, for example from asContextElement. To send those, pass the result of RpcContext.capture() "
					+ "as an argument, or with contextWrite(context::putInto)", route);
		}
	}

	public boolean hasReportedChangedValues() {
		return this.reportedValues.get();
	}

	/** Warn once that advice has moved a call away from its caller in explicit mode. */
	public void warnOfMovedCall(String route) {
		if (!this.reportedMove.getAndSet(true)) {
			logger.warn(
					"'{}' is called anonymously, because an aspect, such as a thread pool bulkhead, sends it on "
							+ "another thread, and explicit mode does not pass on the caller of the first thread. "
							+ "Pass the handler's RpcContext or the result of RpcContext.capture() as an argument",
					route);
		}
	}

	/** Warn once that a publisher has lost the caller that it had found on a thread. */
	public void warnOfResubscription(String route) {
		if (!this.reportedResubscription.getAndSet(true)) {
			logger.warn(
					"'{}' is called anonymously, although an earlier subscription to the same Mono or Flux had the token or "
							+ "the RpcCallLocal values of its thread. If this is a retry, add "
							+ "contextWrite(RpcContext.capture()::putInto) to the call",
					route);
		}
	}

	/**
	 * Return whether to check the subscribers of a publisher that this thread creates.
	 * When one subscribes, Reactor may already have hidden the thread's context.
	 */
	public boolean mayHideThread() {
		return Hooks.isAutomaticContextPropagationEnabled() && this.checksLeft.get() > 0
				&& this.checksLeft.getAndDecrement() > 0 && threadHasContext();
	}

	/**
	 * Warn once if a subscriber lacks the context that its publisher was created with.
	 */
	public void checkHidden(String route, ContextView subscriber) {
		if (ThreadLocals.of(subscriber).isEmpty() && !this.reportedHidden.getAndSet(true)) {
			logger.warn("'{}' may be called without the token, trace, request id and deadline of its thread, because "
					+ "'spring.reactor.context-propagation=auto' hides them from subscribe() and toFuture(). "
					+ "Add contextCapture() before that method", route);
		}
	}

	/**
	 * Warn once if a suspend function does not get the caller that its coroutine sees.
	 */
	public void checkCoroutine(String route, ContextView reactor) {
		if (Hooks.isAutomaticContextPropagationEnabled() && !this.reportedHidden.get() && lacksCallerOfThread(reactor)
				&& !this.reportedHidden.getAndSet(true)) {
			logger.warn("'{}' may be called without the token or the RpcCallLocal values of its thread, because with "
					+ "'spring.reactor.context-propagation=auto' only the ReactorContext of its coroutine counts. "
					+ "Pass the result of RpcContext.capture() as an argument", route);
		}
	}

	private static boolean lacksCallerOfThread(ContextView subscriber) {
		RpcContext written = InternalRpcContext.writtenCaller(subscriber);
		if (written != null && InternalRpcContext.isCaptured(written)) {
			return false;
		}
		return ThreadLocals.of(subscriber).isEmpty() && threadHasContext();
	}

	// Calls take nothing from the MDC
	private static boolean threadHasContext() {
		return ContextRegistry.getInstance()
			.getThreadLocalAccessors()
			.stream()
			.anyMatch(
					(accessor) -> !Slf4jThreadLocalAccessor.KEY.equals(accessor.key()) && accessor.getValue() != null);
	}

}
