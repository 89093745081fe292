package io.rpcnet.internal.context;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.micrometer.context.ThreadLocalAccessor;
import org.jspecify.annotations.Nullable;

import io.rpcnet.CallerSnapshot;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcCallLocal;
import io.rpcnet.RpcContext;

/**
 * Propagates the values of all {@link RpcCallLocal} beans through Micrometer's context
 * propagation, as one entry. Registered as a service, so that it precedes the accessors
 * that an application registers for the same thread-locals, and never clears their
 * values.
 */
public final class CallLocalAccessor implements ThreadLocalAccessor<CallLocalValues> {

	/** The beans of all running applications, because accessors are global. */
	private static volatile List<RpcCallLocal<?>> beans = List.of();

	static synchronized void add(List<RpcCallLocal<?>> added) {
		beans = Stream.concat(beans.stream(), added.stream()).toList();
	}

	// By identity, because the records of two applications may be equal
	static synchronized void remove(List<RpcCallLocal<?>> removed) {
		List<RpcCallLocal<?>> left = new ArrayList<>(beans);
		for (RpcCallLocal<?> bean : removed) {
			IntStream.range(0, left.size()).filter((i) -> left.get(i) == bean).findFirst().ifPresent(left::remove);
		}
		beans = List.copyOf(left);
	}

	static boolean isUnused() {
		return beans.isEmpty();
	}

	/** Return the values of this thread, or null if it neither has nor got any. */
	static @Nullable CallLocalValues ofThread() {
		Map<RpcCallLocal<?>, Object> values = read();
		CallerSnapshot owner = InternalRpcContext.valuesOwner();
		if (owner != null) {
			return new CallLocalValues((values != null) ? values : Map.of(), owner, true);
		}
		return (values != null) ? new CallLocalValues(values, InternalRpcContext.caller(RpcContext.handled()), false)
				: null;
	}

	/** Return the values of this thread by bean, or null if it has none. */
	static @Nullable Map<RpcCallLocal<?>, Object> read() {
		List<RpcCallLocal<?>> all = beans;
		Map<RpcCallLocal<?>, Object> values = null;
		for (int i = 0; i < all.size(); i++) {
			Object value = all.get(i).get();
			if (value != null) {
				values = (values != null) ? values : new IdentityHashMap<>(all.size());
				values.put(all.get(i), value);
			}
		}
		return values;
	}

	@Override
	public Object key() {
		return RpcCallLocal.class;
	}

	@Override
	public @Nullable CallLocalValues getValue() {
		return ofThread();
	}

	// Clears first, because two beans may stand for one thread-local
	@Override
	@SuppressWarnings("unchecked")
	public void setValue(CallLocalValues values) {
		setValue();
		values.byBean().forEach((bean, value) -> ((RpcCallLocal<Object>) bean).set(value));
		// Values from a thread without an owner are not those of the context that comes
		// with them
		InternalRpcContext.setValuesOwner((values.owner() != null) ? values.owner() : CallerSnapshot.ANONYMOUS);
	}

	@Override
	public void restore(CallLocalValues previous) {
		setValue(previous);
		if (!previous.propagated()) {
			InternalRpcContext.setValuesOwner(null);
		}
	}

	@Override
	public void setValue() {
		List<RpcCallLocal<?>> all = beans;
		InternalRpcContext.setValuesOwner(null);
		for (int i = 0; i < all.size(); i++) {
			all.get(i).set(null);
		}
	}

}
