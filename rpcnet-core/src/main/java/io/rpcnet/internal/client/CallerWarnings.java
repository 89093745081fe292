package io.rpcnet.internal.client;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.ContextView;

import io.rpcnet.CallerSnapshot;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;
import io.rpcnet.ThreadMark;
import io.rpcnet.internal.context.ReactorPropagation;
import io.rpcnet.internal.log.Printable;

/**
 * Warns once for each method if its calls may not get what the application expects.
 * Thread-safe.
 */
public final class CallerWarnings {

	private static final Logger logger = LoggerFactory.getLogger(CallerWarnings.class);

	private final AtomicBoolean reportedOperator = new AtomicBoolean();

	private final AtomicBoolean reportedDeadline = new AtomicBoolean();

	/**
	 * Warn once if the argument of a call hides a deadline that the application has set
	 * for the thread, unless the application has chosen a deadline for the argument.
	 */
	void checkThreadDeadline(String route, RpcContext given) {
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

	/**
	 * Warn once if a call finds no caller on a thread of Reactor or RpcNet. An operator
	 * such as {@code flatMap} has then subscribed to it, either for a job or for a user
	 * whom only the first thread of the chain had.
	 */
	void checkOperatorThread(String route, CallerSnapshot caller, ContextView subscriber) {
		if (this.reportedOperator.get() || !Schedulers.isInNonBlockingThread() || !caller.isEmpty()
				|| caller.source() != CallerSnapshot.Source.THREAD || ReactorPropagation.isAutomatic()) {
			return;
		}
		boolean known = caller.doubt() != null || ThreadMark.current().caller() != null
				|| InternalRpcContext.writtenCaller(subscriber) != null;
		if (!known && !this.reportedOperator.getAndSet(true)) {
			logger
				.warn("'{}' is called without a token or RpcCallLocal values, because an operator such as flatMap runs "
						+ "on the thread {}, which has no caller. Add contextWrite(RpcContext.capture()::putInto) to the end of "
						+ "the chain, even if its calls are meant to be anonymous, or set 'spring.reactor.context-propagation=auto'",
						route, Printable.text(Thread.currentThread().getName()));
		}
	}

}
