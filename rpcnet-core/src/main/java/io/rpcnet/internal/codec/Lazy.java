package io.rpcnet.internal.codec;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * A value that is created when it is first needed, possibly on an event loop. So it never
 * blocks: threads that need the value at the same time may each create one, and the last
 * one is kept.
 *
 * @param <T> the type of the value
 */
public final class Lazy<T> implements Supplier<T> {

	private final Supplier<T> maker;

	private volatile @Nullable T made;

	public Lazy(Supplier<T> maker) {
		this.maker = maker;
	}

	boolean isMade() {
		return this.made != null;
	}

	@Override
	public T get() {
		T known = this.made;
		if (known == null) {
			known = this.maker.get();
			this.made = known;
		}
		return known;
	}

}
