package io.rpcnet.internal.context;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ContextSnapshotFactory;
import io.micrometer.context.ThreadLocalAccessor;
import io.micrometer.context.integration.Slf4jThreadLocalAccessor;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcCallLocal;
import io.rpcnet.RpcContext;
import io.rpcnet.internal.log.MdcAccessor;

/**
 * Moves the thread-locals that are registered with Micrometer's context propagation
 * between threads and the Reactor context of an incoming call. Unlike a
 * {@code ContextSnapshot}, {@link #replace} allocates nothing if neither has a value.
 */
public final class ThreadLocals {

	private static final String NO_OBSERVATION = "io.micrometer.observation.NullObservation";

	private static final List<ThreadLocalAccessor<?>> accessors = ContextRegistry.getInstance()
		.getThreadLocalAccessors();

	private static final RpcContext.Scope CLEARS = () -> clearAllBut(null);

	private static final ContextSnapshotFactory clearing = ContextSnapshotFactory.builder().clearMissing(true).build();

	/** The registry's entries when it last had none of the application. */
	private static volatile Object[] frameworkAccessors = {};

	private ThreadLocals() {
	}

	/**
	 * Give this thread the values of a Reactor context, and no others.
	 * @return the scope, to be closed on the same thread
	 */
	public static RpcContext.Scope only(ContextView values) {
		return clearing.setThreadLocalsFrom(values)::close;
	}

	/** Return whether this thread has the values of a Reactor context, and no others. */
	public static boolean areCurrent(ContextView values) {
		for (int i = 0; i < accessors.size(); i++) {
			ThreadLocalAccessor<?> accessor = accessors.get(i);
			if (accessor.getValue() != values.getOrDefault(accessor.key(), null)) {
				return false;
			}
		}
		return true;
	}

	/** Return the values of this thread, including its whole MDC. */
	public static Context capture() {
		Context values = captureRegistered();
		Map<String, String> mdc = MdcAccessor.capture();
		return mdc.isEmpty() ? values : values.put(Slf4jThreadLocalAccessor.KEY, mdc);
	}

	/** Return the values of this thread, as context propagation captures them. */
	public static Context captureRegistered() {
		return capture((value) -> true);
	}

	/**
	 * Remove those entries of a Reactor context that stand for thread-locals and match.
	 */
	public static Context removeFrom(Context context, Predicate<Object> unwanted) {
		Context left = context;
		for (ThreadLocalAccessor<?> accessor : accessors) {
			Object value = context.getOrDefault(accessor.key(), null);
			left = (value != null && unwanted.test(value)) ? left.delete(accessor.key()) : left;
		}
		return left;
	}

	static Context capture(Predicate<Object> wanted) {
		return collect((accessor) -> {
			Object value = accessor.getValue();
			return (value != null && wanted.test(value)) ? value : null;
		});
	}

	/** Return the entry for the user that automatic propagation has given this thread. */
	static Context reactiveUser() {
		return collect((accessor) -> isReactiveUser(accessor.key()) ? accessor.getValue() : null);
	}

	/** Return the entry of a Reactor context's observation, or else of this thread's. */
	public static Context observation(ContextView reactor) {
		return collect((accessor) -> InternalRpcContext.OBSERVATION_KEY.equals(accessor.key())
				? unlessCleared(reactor.<Object>getOrDefault(accessor.key(), accessor.getValue())) : null);
	}

	// Micrometer clears the observation of a thread by making a placeholder current
	private static @Nullable Object unlessCleared(@Nullable Object observation) {
		return (observation != null && observation.getClass().getName().equals(NO_OBSERVATION)) ? null : observation;
	}

	/** Return those entries of a Reactor context that stand for thread-locals. */
	public static Context of(ContextView context) {
		return collect((accessor) -> context.getOrDefault(accessor.key(), null));
	}

	/** Return those entries of a Reactor context that have an application's accessor. */
	static Context ofApplication(ContextView context) {
		return hasApplicationAccessor()
				? collect(
						(accessor) -> isOfFramework(accessor.key()) ? null : context.getOrDefault(accessor.key(), null))
				: Context.empty();
	}

	private static Context collect(Function<ThreadLocalAccessor<?>, @Nullable Object> source) {
		Context values = Context.empty();
		for (ThreadLocalAccessor<?> accessor : accessors) {
			Object value = source.apply(accessor);
			values = (value != null) ? values.put(accessor.key(), value) : values;
		}
		return values;
	}

	/**
	 * Return whether {@link #replace} is needed on a thread that RpcNet owns, between two
	 * calls. Only the application leaves values there, and reading a thread-local costs
	 * memory on a new virtual thread.
	 * @param values the values that the call has arrived with
	 */
	public static boolean differFromIdleThread(ContextView values) {
		// Automatic propagation sets the values of the thread that has scheduled a task
		return hasThreadLocal(values) || !CallLocalAccessor.isUnused() || ReactorPropagation.isAutomatic()
				|| hasApplicationAccessor();
	}

	private static boolean hasThreadLocal(ContextView values) {
		for (int i = 0; !values.isEmpty() && i < accessors.size(); i++) {
			if (values.hasKey(accessors.get(i).key())) {
				return true;
			}
		}
		return false;
	}

	// The registry can change at any time, but comparing its entries is cheap
	private static boolean hasApplicationAccessor() {
		Object[] checked = frameworkAccessors;
		int same = 0;
		while (same < checked.length && same < accessors.size() && accessors.get(same) == checked[same]) {
			same++;
		}
		if (same == accessors.size()) {
			return false;
		}
		for (int i = same; i < accessors.size(); i++) {
			if (!isOfFramework(accessors.get(i).key())) {
				return true;
			}
		}
		frameworkAccessors = accessors.stream().filter((accessor) -> isOfFramework(accessor.key())).toArray();
		return false;
	}

	private static boolean isOfFramework(Object key) {
		return key == RpcCallLocal.class || key == BorrowedCallerAccessor.KEY || !isReplaced(key) || isReactiveUser(key)
				|| InternalRpcContext.OBSERVATION_KEY.equals(key);
	}

	/**
	 * Give this thread the values that a call has arrived with. The caller sets the
	 * {@link RpcContext} and the security context, and restores the MDC.
	 * @param values the values
	 * @param keepsOthers whether the thread keeps a value that the call lacks
	 * @return the scope, to be closed on the same thread. It also removes the values that
	 * the application sets meanwhile
	 */
	public static RpcContext.Scope replace(ContextView values, boolean keepsOthers) {
		Previous previous = null;
		try {
			for (int i = 0; i < accessors.size(); i++) {
				ThreadLocalAccessor<?> accessor = accessors.get(i);
				if (isReplaced(accessor.key())) {
					Object current = accessor.getValue();
					Object value = isReactiveUser(accessor.key()) ? null : values.getOrDefault(accessor.key(), null);
					if (current != null || value != null) {
						set(accessor, (value == null && keepsOthers) ? current : value);
						previous = new Previous(accessor, current, previous);
					}
				}
			}
			if (values.getOrDefault(Slf4jThreadLocalAccessor.KEY, null) instanceof Map<?, ?> mdc) {
				mdc.forEach((key, text) -> MDC.put((String) key, (String) text));
			}
		}
		catch (Throwable ex) {
			restore(previous);
			throw ex;
		}
		Previous changed = previous;
		if (changed == null) {
			return CLEARS;
		}
		return () -> {
			try (changed) {
				clearAllBut(changed);
			}
		};
	}

	/**
	 * Add the values of a Reactor context to those of this thread, except the
	 * {@link RpcContext}.
	 * @return the scope, to be closed on the same thread; null if nothing has changed
	 */
	public static RpcContext.@Nullable Scope add(ContextView values) {
		Previous previous = null;
		try {
			for (int i = 0; i < accessors.size(); i++) {
				ThreadLocalAccessor<?> accessor = accessors.get(i);
				Object value = (accessor.key() != RpcContext.class) ? values.getOrDefault(accessor.key(), null) : null;
				Object current = (value != null) ? accessor.getValue() : null;
				if (value != current) {
					set(accessor, value);
					previous = new Previous(accessor, current, previous);
				}
			}
			return previous;
		}
		catch (Throwable ex) {
			restore(previous);
			throw ex;
		}
	}

	private static boolean isReplaced(Object key) {
		return key != RpcContext.class && !InternalRpcContext.SECURITY_KEY.equals(key)
				&& !Slf4jThreadLocalAccessor.KEY.equals(key);
	}

	// The user of a web filter need not be the caller
	private static boolean isReactiveUser(Object key) {
		return key instanceof Class<?> type && type.getName().equals(InternalRpcContext.SECURITY_KEY);
	}

	@SuppressWarnings("unchecked")
	private static void set(ThreadLocalAccessor<?> accessor, @Nullable Object value) {
		if (value != null) {
			((ThreadLocalAccessor<Object>) accessor).setValue(value);
		}
		else {
			accessor.setValue();
		}
	}

	private static void clearAllBut(@Nullable Previous changed) {
		for (int i = accessors.size() - 1; i >= 0; i--) {
			ThreadLocalAccessor<?> accessor = accessors.get(i);
			if (isReplaced(accessor.key()) && (changed == null || !changed.includes(accessor))
					&& accessor.getValue() != null) {
				accessor.restore();
			}
		}
	}

	private static void restore(@Nullable Previous previous) {
		if (previous != null) {
			previous.close();
		}
	}

	/**
	 * The value that a thread-local had, which closing restores.
	 *
	 * @param accessor the accessor of the thread-local
	 * @param value its value, or null for none
	 * @param earlier the thread-local that was set before this one, or null
	 */
	private record Previous(ThreadLocalAccessor<?> accessor, @Nullable Object value,
			@Nullable Previous earlier) implements RpcContext.Scope {

		boolean includes(ThreadLocalAccessor<?> other) {
			return other == this.accessor || (this.earlier != null && this.earlier.includes(other));
		}

		@Override
		@SuppressWarnings("unchecked")
		public void close() {
			try {
				if (this.value != null) {
					((ThreadLocalAccessor<Object>) this.accessor).restore(this.value);
				}
				else {
					this.accessor.restore();
				}
			}
			finally {
				restore(this.earlier);
			}
		}

	}

}
