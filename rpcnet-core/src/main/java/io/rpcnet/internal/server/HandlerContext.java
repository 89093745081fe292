package io.rpcnet.internal.server;

import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import reactor.core.Exceptions;
import reactor.util.context.Context;

import io.rpcnet.RpcContext;
import io.rpcnet.internal.call.DroppedErrors;
import io.rpcnet.internal.call.FatalErrors;
import io.rpcnet.internal.context.CallSpan;
import io.rpcnet.internal.context.DerivedContext;

/**
 * The Reactor context of a handler. To the subscriber's context it adds hooks for errors
 * that Reactor does not signal, and the values of {@link RpcContext}, {@link CallSpan}
 * and {@code CallerContexts}, most of them only when first read.
 */
final class HandlerContext extends DerivedContext {

	private final Context caller;

	private final ServerCall call;

	private final @Nullable CallSpan span;

	private volatile @Nullable Context withoutHooks;

	private volatile @Nullable Context whole;

	HandlerContext(Context caller, ServerCall call) {
		this.caller = caller;
		this.call = call;
		this.span = call.span();
	}

	@Override
	protected Context whole() {
		Context known = this.whole;
		if (known == null) {
			Consumer<Throwable> dropped = this::dropped;
			known = withoutHooks().put(DroppedErrors.KEY, dropped).putAll(FatalErrors.hook(this.call::failIfFatal));
			this.whole = known;
		}
		return known;
	}

	private Context withoutHooks() {
		Context known = this.withoutHooks;
		if (known == null) {
			known = this.call.putSecurityInto(this.call.context().putInto(this.caller));
			if (this.span != null) {
				known = this.span.putInto(known);
			}
			this.withoutHooks = known;
		}
		return known;
	}

	// Automatic context propagation reads the other keys for each call
	private Context holderOf(Object key) {
		return (DroppedErrors.KEY.equals(key) || FatalErrors.isKeyOfHook(key)) ? whole() : withoutHooks();
	}

	private void dropped(Throwable failure) {
		if (this.call.hasFailedWith(failure)) {
			return;
		}
		if (Exceptions.isFatal(failure) && !this.call.hasEnded()) {
			this.call.failIfFatal(failure);
		}
		else {
			ServerFailures.reportLate(this.call, failure, false);
		}
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> T get(Object key) {
		if (key == RpcContext.class) {
			return (T) this.call.context();
		}
		return (key == CallSpan.class && this.span != null) ? (T) this.span : holderOf(key).get(key);
	}

	@Override
	public boolean hasKey(Object key) {
		if (key == CallSpan.class) {
			return this.span != null;
		}
		return key == RpcContext.class || holderOf(key).hasKey(key);
	}

}
