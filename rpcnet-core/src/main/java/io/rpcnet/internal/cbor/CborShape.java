package io.rpcnet.internal.cbor;

import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the values of a simple type as CBOR without Jackson. It writes the
 * same bytes as Jackson, straight into an array, and reads only the form that Jackson
 * writes. Anything else ends in an {@link UnusualCborException}, and Jackson then writes
 * or reads the whole payload again. So values, errors and messages are the same with and
 * without a shape, but accessors and constructors may run twice.
 * <p>
 * Immutable once prepared, and used by any number of threads.
 */
public abstract class CborShape {

	private @Nullable Object absent;

	/**
	 * Set what {@link #readNullable} returns for null, which is null by default.
	 */
	final void readNullAs(@Nullable Object absent) {
		this.absent = absent;
	}

	public final void writeNullable(CborOutput out, @Nullable Object value) {
		if (value == null) {
			out.writeByte(CborOutput.NULL);
		}
		else {
			write(out, value);
		}
	}

	public final @Nullable Object readNullable(CborInput in) {
		return in.skipNull() ? this.absent : read(in);
	}

	/**
	 * Write a value that is not null.
	 * @throws RuntimeException if Jackson has to write the payload instead
	 */
	abstract void write(CborOutput out, Object value);

	/**
	 * Read a value that is not null.
	 * @throws UnusualCborException if Jackson has to read the payload instead
	 */
	abstract Object read(CborInput in);

}
