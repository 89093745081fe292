package io.rpcnet.internal.client.context;

import org.jspecify.annotations.Nullable;
import reactor.core.CoreSubscriber;
import reactor.core.Scannable;

import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;
import io.rpcnet.internal.call.PassingSubscriber;

/**
 * The subscriber of a call that a handler makes. Results arrive on an event loop of the
 * client. This sets the MDC keys of the handler's call there, so that log lines of the
 * handler have them.
 *
 * @param <T> the type of the results
 */
public final class LoggedSubscriber<T> extends PassingSubscriber<T, T> implements Scannable {

	private final RpcContext handled;

	public LoggedSubscriber(CoreSubscriber<? super T> actual, RpcContext handled) {
		super(actual);
		this.handled = handled;
	}

	@Override
	@SuppressWarnings("rawtypes")
	public @Nullable Object scanUnsafe(Attr key) {
		return (key == Attr.ACTUAL) ? actual() : Scannable.from(actual()).scanUnsafe(key);
	}

	@Override
	public void onNext(T item) {
		logged(() -> actual().onNext(item));
	}

	@Override
	public void onError(Throwable failure) {
		logged(() -> actual().onError(failure));
	}

	@Override
	public void onComplete() {
		logged(actual()::onComplete);
	}

	@SuppressWarnings("try")
	private void logged(Runnable signal) {
		try (RpcContext.Scope scope = InternalRpcContext.putMdc(this.handled)) {
			signal.run();
		}
	}

}
