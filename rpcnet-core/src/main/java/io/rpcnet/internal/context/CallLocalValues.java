package io.rpcnet.internal.context;

import java.util.IdentityHashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.CallerSnapshot;
import io.rpcnet.RpcCallLocal;
import io.rpcnet.RpcContext;

/**
 * The values of all {@link RpcCallLocal} beans, as context propagation carries them.
 *
 * @param byBean the values; empty if the application has removed them
 * @param owner the caller whose code has these values, or null. They do not count for any
 * other caller
 * @param propagated whether the thread got the values from that caller, and has not only
 * its context
 */
record CallLocalValues(Map<RpcCallLocal<?>, Object> byBean, @Nullable CallerSnapshot owner, boolean propagated) {

	private static final CallLocalValues NONE = new CallLocalValues(Map.of(), null, false);

	/** Return the values of a caller. */
	static CallLocalValues of(CallerSnapshot caller) {
		return new CallLocalValues(caller.values(), caller, true);
	}

	/** Return the values in a Reactor context, or null if it has none. */
	static @Nullable CallLocalValues in(ContextView context) {
		return context.getOrDefault(RpcCallLocal.class, null);
	}

	/** Return the values in a Reactor context by bean. */
	static Map<RpcCallLocal<?>, Object> byBean(ContextView context) {
		CallLocalValues values = in(context);
		return (values != null) ? values.byBean : Map.of();
	}

	/**
	 * Apply the values that the application has written to a Reactor context for its own
	 * accessors of the thread-locals.
	 * @param values the values so far, by bean
	 */
	@SuppressWarnings("try")
	static Map<RpcCallLocal<?>, Object> overrideBy(ContextView context, Map<RpcCallLocal<?>, Object> values) {
		Context entries = CallLocalAccessor.isUnused() ? Context.empty() : ThreadLocals.ofApplication(context);
		if (entries.isEmpty()) {
			return values;
		}
		Map<RpcCallLocal<?>, Object> written;
		// Only setting the entries shows which beans they stand for
		try (RpcContext.Scope scope = ThreadLocals.add(entries.put(RpcCallLocal.class, NONE))) {
			written = CallLocalAccessor.read();
		}
		if (written == null) {
			return values;
		}
		Map<RpcCallLocal<?>, Object> all = new IdentityHashMap<>(values);
		CallLocalValues propagated = in(context);
		written.forEach((bean, value) -> {
			if (propagated == null || !propagated.explains(bean, value)) {
				all.put(bean, value);
			}
		});
		return all;
	}

	// Capturing copies a value to both entries, but keeps the entry of a removed one
	private boolean explains(RpcCallLocal<?> bean, Object entry) {
		Object own = this.byBean.get(bean);
		return (own != null) ? own.equals(entry) : this.owner != null && this.owner.call() != null;
	}

	/** Return whether these are the values of a caller, as its code has changed them. */
	boolean belongTo(CallerSnapshot caller) {
		return this.owner == caller || (this.owner != null && caller.source() == CallerSnapshot.Source.HANDLER
				&& this.owner.incoming() == caller.incoming());
	}

	/**
	 * Replace the values in a Reactor context. The application may have its own accessor
	 * for one of the thread-locals, so this also replaces the entry of that accessor.
	 */
	@SuppressWarnings("try")
	Context replaceIn(Context context) {
		if (CallLocalAccessor.isUnused()) {
			return context.delete(RpcCallLocal.class);
		}
		Map<RpcCallLocal<?>, Object> before = byBean(context);
		if (before.equals(this.byBean)) {
			return context.put(RpcCallLocal.class, this);
		}
		try (RpcContext.Scope scope = ThreadLocals.add(Context.of(RpcCallLocal.class, this))) {
			return ThreadLocals.removeFrom(context, before::containsValue).putAll(captureEntries().readOnly());
		}
	}

	/** Return the entries of all accessors for these values, which the thread has. */
	Context captureEntries() {
		return ThreadLocals.capture((value) -> this.byBean.values().stream().anyMatch(value::equals))
			.put(RpcCallLocal.class, this);
	}

}
