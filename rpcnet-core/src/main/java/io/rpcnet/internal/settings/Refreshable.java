package io.rpcnet.internal.settings;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A value that a refresh may replace. Thread-safe.
 *
 * @param <T> the type of the value
 */
public final class Refreshable<T> {

	private final T initial;

	private volatile T current;

	public Refreshable(T initial) {
		this.initial = initial;
		this.current = initial;
	}

	/** Return the value at startup, for all that a refresh does not apply. */
	public T initial() {
		return this.initial;
	}

	public T current() {
		return this.current;
	}

	public void replace(T value) {
		this.current = value;
	}

	/**
	 * Return a value that follows this one. It is computed again on its first use after a
	 * refresh, so all derived values change at the same instant, and none must be
	 * registered.
	 */
	public <R> Supplier<R> derive(Function<T, R> function) {
		T first = this.current;
		AtomicReference<Derived<T, R>> cache = new AtomicReference<>(new Derived<>(first, function.apply(first)));
		return () -> {
			T source = this.current;
			Derived<T, R> derived = Objects.requireNonNull(cache.get());
			if (derived.source() != source) {
				derived = new Derived<>(source, function.apply(source));
				cache.set(derived);
			}
			return derived.value();
		};
	}

	private record Derived<T, R>(T source, R value) {
	}

}
