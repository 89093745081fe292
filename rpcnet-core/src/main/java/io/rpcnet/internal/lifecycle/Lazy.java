package io.rpcnet.internal.lifecycle;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * A value that is created when it is first needed, possibly on an event loop. So it never
 * blocks: threads that need the value at the same time may each create one, and all get
 * the first one.
 *
 * @param <T> the type of the value
 */
public final class Lazy<T> implements Supplier<T> {

	private final Supplier<T> maker;

	private volatile @Nullable T made;

	public Lazy(Supplier<T> maker) {
		this.maker = maker;
	}

	public boolean isMade() {
		return this.made != null;
	}

	@Override
	public T get() {
		T known = this.made;
		return (known != null) ? known : keep(this.maker.get());
	}

	private synchronized T keep(T created) {
		if (this.made == null) {
			this.made = created;
		}
		return this.made;
	}

}
