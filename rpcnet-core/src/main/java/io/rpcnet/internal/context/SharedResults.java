package io.rpcnet.internal.context;

import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/**
 * Finds hand-offs on the stack: the frames in which one caller's thread runs the
 * callbacks of whoever waits for a shared result. The search ends at the code that has
 * given the thread its caller.
 */
final class SharedResults {

	/** There is no hand-off, and known code has set up the thread. */
	static final int OWNED = 0;

	/** There is no hand-off, and it is unknown what has set up the thread. */
	static final int UNOWNED = -1;

	private static final String REACTOR = "reactor.core.publisher.";

	private static final String JDK = "java.util.concurrent.";

	private static final String SPRING = "org.springframework.";

	private static final String KOTLIN = "kotlinx.coroutines.";

	private static final String RETRY = "io.github.resilience4j.retry.";

	private static final String SIGNALS = "on(Next|Error|Complete)";

	private static final String ANY = ".*";

	private static final Set<String> DEMAND = Set.of("request", "drainParent");

	private static final List<Rule> RULES = List.of(new Rule(Role.HAND_OFF, JDK, "CompletableFuture", "postComplete"),
			new Rule(Role.HAND_OFF, JDK, "CompletableFuture\\$Completion", "run|exec"),
			new Rule(Role.HAND_OFF, JDK, "ForkJoinPool(\\$WorkQueue)?", "help\\w*"),
			new Rule(Role.HAND_OFF, "com.google.common.util.concurrent.", "AbstractFuture", "complete"),
			new Rule(Role.HAND_OFF, REACTOR, "(MonoCache.*\\$Coordinator|FluxReplay\\$Replay)Subscriber", SIGNALS),
			new Rule(Role.HAND_OFF, REACTOR, "FluxPublish\\$PublishSubscriber", "drain"),
			new Rule(Role.HAND_OFF, "reactor.pool.", "AbstractPool\\$Borrower", "deliver"),
			new Rule(Role.HAND_OFF, KOTLIN, "EventLoop", "processUnconfinedEvent"),
			new Rule(Role.SINK, REACTOR, "Sink.*|Internal.*Sink|.*Processor", "(tryE|e)mit.*"),
			new Rule(Role.SINK, REACTOR, "SinkManyEmitterProcessor", "drain"),
			new Rule(Role.SINK, REACTOR, "(Mono|Flux)Create\\$.*Sink", "success|next|error|complete"),
			new Rule(Role.SINK, KOTLIN, "CancellableContinuation(Impl)?", "dispatchResume|resume.*"),
			new Rule(Role.SINK, KOTLIN + "channels.", ANY, ANY),
			new Rule(Role.PRIVATE_SINK, REACTOR, "Flux(RetryWhen|RepeatWhen|Window).*", ANY),
			new Rule(Role.PRIVATE_SINK, KOTLIN + "reactor.", ANY, ANY),
			new Rule(Role.PRIVATE_SINK, KOTLIN + "reactive.", ANY, ANY),
			new Rule(Role.PRIVATE_SINK, KOTLIN + "future.", ANY, ANY),
			new Rule(Role.PRIVATE_SINK, KOTLIN + "flow.internal.", ANY, ANY),
			new Rule(Role.PRIVATE_SINK, KOTLIN + "EventLoopImplBase$DelayedResumeTask", "", ANY),
			new Rule(Role.OWNER, REACTOR, ".*RestoringThreadLocals.*", SIGNALS),
			new Rule(Role.SUBSCRIBING, REACTOR, "Mono|Flux|BlockingIterable", "subscribeWith|block.*|iterator"),
			new Rule(Role.OWNER, "io.rpcnet.internal.server.", "[^.]*", ANY),
			new Rule(Role.OWNER, SPRING + "web.method.support.", "InvocableHandlerMethod", ANY),
			new Rule(Role.OWNER, SPRING + "security.web.", "FilterChainProxy", ANY),
			new Rule(Role.OWNER, "io.rpcnet.internal.context.", "RequestCaller", "subscribe"),
			new Rule(Role.SCOPE, "io.rpcnet.internal.context.", "CallerScope", "inside"),
			new Rule(Role.OUTSIDE_SCOPE, "io.rpcnet.internal.context.", "CallerScope", "outside"),
			new Rule(Role.ATTEMPT, RETRY, "Retry\\$AsyncRetryBlock", "run"),
			new Rule(Role.RETRYING, RETRY, "Retry", ANY),
			new Rule(Role.CHECKED_TASK, "io.micrometer.context.", "ContextSnapshot", ANY),
			new Rule(Role.TASK, SPRING + "security.concurrent.", "DelegatingSecurityContext(Runn|Call)able", ANY),
			new Rule(Role.REACTIVE_CONTROLLER, SPRING + "web.reactive.result.method.", "InvocableHandlerMethod", ANY));

	/**
	 * One bit for each rule. An own type would keep an undeployed application in memory.
	 */
	private static final ClassValue<Long> rulesOfClass = new ClassValue<>() {

		@Override
		protected Long computeValue(Class<?> type) {
			return IntStream.range(0, RULES.size())
				.filter((index) -> RULES.get(index).type().matcher(type.getName()).matches())
				.mapToLong((index) -> 1L << index)
				.sum();
		}

	};

	private static final StackWalker walker = StackWalker.getInstance(Set.of(StackWalker.Option.RETAIN_CLASS_REFERENCE),
			32);

	private SharedResults() {
	}

	/**
	 * Find the hand-off because of which this thread may work for another caller.
	 * @return its depth from the bottom of the stack, {@link #OWNED} or {@link #UNOWNED}
	 */
	static int handOff() {
		return search().handOff();
	}

	/** Search the stack up to a hand-off, or the code that has set up the thread. */
	static Found search() {
		return walker.walk((frames) -> find(frames.iterator()));
	}

	/** Return whether any frame of the stack has a role. */
	static boolean isIn(Role role) {
		return walker.walk((frames) -> frames.anyMatch((frame) -> roleOf(frame) == role));
	}

	private static Found find(Iterator<StackWalker.StackFrame> frames) {
		boolean inSink = false;
		boolean inTask = false;
		Attempt attempt = Attempt.NONE;
		int scopesLeft = 0;
		while (frames.hasNext()) {
			StackWalker.StackFrame frame = frames.next();
			Role role = roleOf(frame);
			if (inSink && isDemand(frame)) {
				continue;
			}
			if (role == Role.HAND_OFF || (inSink && role != Role.SINK && role != Role.PRIVATE_SINK)) {
				return new Found(depth(frames), attempt);
			}
			inSink = role == Role.SINK;
			inTask |= role == Role.TASK || role == Role.CHECKED_TASK;
			attempt = attempt.calledBy(role);
			scopesLeft += (role == Role.OUTSIDE_SCOPE) ? 1 : 0;
			if (role == Role.OWNER || (role == Role.SCOPE && scopesLeft-- == 0)
					|| (role == Role.REACTIVE_CONTROLLER && ReactorPropagation.isAutomatic())) {
				return new Found(OWNED, attempt);
			}
		}
		return new Found(inTask ? OWNED : UNOWNED, attempt);
	}

	// A sink also emits when it is asked to, so the code that asks counts as its caller
	private static boolean isDemand(StackWalker.StackFrame frame) {
		return frame.getClassName().startsWith(REACTOR) && DEMAND.contains(frame.getMethodName());
	}

	private static int depth(Iterator<StackWalker.StackFrame> frames) {
		int depth = 1;
		for (; frames.hasNext(); frames.next()) {
			depth++;
		}
		return depth;
	}

	// Reading the name of a method is slow, so the class decides first
	private static Role roleOf(StackWalker.StackFrame frame) {
		for (long rules = rulesOfClass.get(frame.getDeclaringClass()); rules != 0; rules &= rules - 1) {
			Rule rule = RULES.get(Long.numberOfTrailingZeros(rules));
			if (rule.method() == null || rule.method().matcher(frame.getMethodName()).matches()) {
				return rule.role();
			}
		}
		return Role.OTHER;
	}

	/** What a frame means for the code above it. */
	enum Role {

		/** Runs the callbacks of any caller. */
		HAND_OFF,

		/** A hand-off, unless a {@link #PRIVATE_SINK} calls it. */
		SINK,

		/** Signals a sink that belongs to one subscription or coroutine. */
		PRIVATE_SINK,

		/** Begins a subscription. */
		SUBSCRIBING,

		/** Has given the thread its caller. */
		OWNER,

		/** An owner, unless the code has left it through {@link #OUTSIDE_SCOPE}. */
		SCOPE,

		/** Gives the thread back what it had before a {@link #SCOPE}. */
		OUTSIDE_SCOPE,

		/**
		 * Sets the thread-locals that a task had. It does not end the search, because a
		 * task that runs in a callback keeps those of the thread that it lacked.
		 */
		TASK,

		/** A {@link #TASK} whose copy {@link BorrowedCallerAccessor} has checked. */
		CHECKED_TASK,

		/** Runs an attempt of a future that Resilience4j retries. */
		ATTEMPT,

		/** Starts the first {@link #ATTEMPT}. */
		RETRYING,

		/** Invokes a controller on WebFlux: an owner with automatic propagation. */
		REACTIVE_CONTROLLER,

		/** Means nothing. */
		OTHER

	}

	/** Whether the code is an attempt of a future that Resilience4j retries. */
	enum Attempt {

		/** It is not. */
		NONE,

		/** It is, and the thread's caller is that of the first attempt. */
		TRUSTED,

		/**
		 * It is a repeated attempt. The thread that has failed the previous future has
		 * scheduled it, so the scheduler has copied the caller of that thread, or none.
		 */
		DETACHED;

		private Attempt calledBy(Role role) {
			if (role == Role.ATTEMPT) {
				return DETACHED;
			}
			return (this == DETACHED && (role == Role.RETRYING || role == Role.CHECKED_TASK)) ? TRUSTED : this;
		}

	}

	/**
	 * The result of a search.
	 *
	 * @param handOff as {@link #handOff()} returns it
	 * @param attempt what the frames before it show of a retry
	 */
	record Found(int handOff, Attempt attempt) {
	}

	private record Rule(Role role, Pattern type, @Nullable Pattern method) {

		Rule(Role role, String prefix, String type, String method) {
			this(role, Pattern.compile(Pattern.quote(prefix) + "(" + type + ")"),
					method.equals(ANY) ? null : Pattern.compile(method));
		}

	}

}
