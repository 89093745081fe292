package io.rpcnet.internal.context;

import java.util.Map;
import java.util.stream.Stream;

import reactor.util.context.Context;

/**
 * A Reactor context that holds some values in fields, and builds the complete context
 * only if it is needed. Most calls do not need it.
 */
public abstract class DerivedContext implements Context {

	/**
	 * Build the complete context.
	 * @return a context with all keys, including those held in fields
	 */
	protected abstract Context whole();

	@Override
	public final Context put(Object key, Object value) {
		return whole().put(key, value);
	}

	@Override
	public final Context delete(Object key) {
		return whole().delete(key);
	}

	@Override
	public final int size() {
		return whole().size();
	}

	@Override
	public final Stream<Map.Entry<Object, Object>> stream() {
		return whole().stream();
	}

	@Override
	public final String toString() {
		return whole().toString();
	}

}
