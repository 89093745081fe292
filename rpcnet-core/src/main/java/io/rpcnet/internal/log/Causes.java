package io.rpcnet.internal.log;

import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Lists the causes of an exception.
 */
public final class Causes {

	/** Causes can form a cycle. */
	public static final int MAX_DEPTH = 20;

	private Causes() {
	}

	/** Return an exception and its causes, the outermost first. */
	public static Stream<Throwable> of(Throwable thrown) {
		return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_DEPTH);
	}

	/** Return whether an exception or one of its causes has a type. */
	public static boolean include(Throwable thrown, Class<? extends Throwable> type) {
		return find(thrown, type) != null;
	}

	/**
	 * Return the outermost exception of a type among an exception and its causes, or
	 * null.
	 */
	public static <T extends Throwable> @Nullable T find(@Nullable Throwable thrown, Class<T> type) {
		Throwable cause = thrown;
		for (int i = 0; i < MAX_DEPTH && cause != null; i++, cause = cause.getCause()) {
			if (type.isInstance(cause)) {
				return type.cast(cause);
			}
		}
		return null;
	}

}
