package io.rpcnet.internal.client.result;

import org.jspecify.annotations.Nullable;
import reactor.core.CoreSubscriber;
import reactor.core.Scannable;

import io.rpcnet.CallerDoubt;
import io.rpcnet.CallerSnapshot;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;
import io.rpcnet.internal.context.ThreadCaller;

/**
 * The subscriber of a call that has a caller. Results arrive on an event loop of the
 * client, which does not get that caller, because several may share a result. This marks
 * the thread, so that further calls do not become anonymous. It also sets the MDC keys of
 * a handler's call, so that log lines of the handler have them.
 *
 * @param <T> the type of the results
 */
public final class ResultSubscriber<T> extends ScopedSubscriber<T> implements Scannable {

	private final @Nullable RpcContext handled;

	private final @Nullable CallerDoubt lost;

	private ResultSubscriber(CoreSubscriber<? super T> actual, @Nullable RpcContext handled,
			@Nullable CallerDoubt lost) {
		super(actual);
		this.handled = handled;
		this.lost = lost;
	}

	/**
	 * Return the subscriber for the results of a caller.
	 * @param marks whether code of the application may make further calls in it
	 */
	public static <T> CoreSubscriber<? super T> of(CoreSubscriber<? super T> actual, CallerSnapshot caller,
			boolean marks) {
		CallerDoubt lost = marks ? caller.doubt(CallerDoubt.Reason.LOST) : null;
		return (caller.call() != null || lost != null) ? new ResultSubscriber<T>(actual, caller.call(), lost) : actual;
	}

	@Override
	@SuppressWarnings("rawtypes")
	public @Nullable Object scanUnsafe(Attr key) {
		return (key == Attr.ACTUAL) ? actual() : Scannable.from(actual()).scanUnsafe(key);
	}

	@Override
	public String stepName() {
		return Scannable.from(actual()).stepName();
	}

	@Override
	@SuppressWarnings("try")
	void emit(Runnable signal) {
		try (RpcContext.Scope mdc = (this.handled != null) ? InternalRpcContext.putMdc(this.handled) : null;
				RpcContext.Scope marked = ThreadCaller.complete(this.lost)) {
			signal.run();
		}
	}

}
