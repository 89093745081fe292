package io.rpcnet.internal.context;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Hooks;
import reactor.util.context.ContextView;

import io.rpcnet.RpcContext;
import io.rpcnet.ThreadMark;

/**
 * Reactor's automatic context propagation, which gives the threads of a subscription the
 * thread-locals of its subscriber's context.
 */
public final class ReactorPropagation {

	private ReactorPropagation() {
	}

	/** Return whether {@code spring.reactor.context-propagation=auto} is in effect. */
	public static boolean isAutomatic() {
		return Hooks.isAutomaticContextPropagationEnabled();
	}

	/**
	 * With automatic propagation, give this thread the values of a context, and no
	 * others. Unlike Reactor, this leaves a thread alone that has them.
	 * @return the scope, to be closed on the same thread; null if nothing has changed
	 */
	public static RpcContext.@Nullable Scope restore(ContextView values) {
		return (isAutomatic() && !ThreadLocals.areCurrent(values)) ? ThreadLocals.only(values) : null;
	}

	/**
	 * Return whether this thread must get the values of a new subscriber. Automatic
	 * propagation does not set them for Reactor's own operators, which a shared result
	 * subscribes to on another caller's thread.
	 */
	public static boolean isMissing(ContextView subscriber) {
		if (!isAutomatic() || ThreadLocals.areCurrent(subscriber)) {
			return false;
		}
		// After a plain subscribe(), only the thread has the caller
		return !ThreadLocals.of(subscriber).isEmpty() || SharedResults.handOff() > ThreadMark.current().handOff();
	}

}
