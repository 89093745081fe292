package io.rpcnet.internal.server.limit;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The in-flight calls of one connection, so that a drain can count and cut them.
 * Thread-safe.
 * <p>
 * Each call occupies a place until it ends. The next place is nearly always free, so
 * calls share neither a lock nor a counter.
 */
public final class ConnectionCalls {

	private static final int FIRST_PLACES = 8;

	final InFlightCalls all;

	/** Each row but the first is as long as all before it, so growing moves no call. */
	private volatile Row[] rows = { new Row(FIRST_PLACES) };

	/** The place to try first. Two calls that begin at once may try the same one. */
	private int next;

	/** How many places were found taken since place 0 was last tried. */
	private int taken;

	private volatile boolean closed;

	/** After the connection is closed, no call is in flight below this place. */
	private int left;

	ConnectionCalls(InFlightCalls all) {
		this.all = all;
	}

	/**
	 * Give a call a place, and return it for {@link #end}.
	 */
	int begin(InFlightCall call) {
		while (true) {
			Row[] current = this.rows;
			int size = size(current);
			int place = this.next++ & (size - 1);
			if (place == 0) {
				this.taken = 0;
			}
			if (row(current, place).take(place, call)) {
				return place;
			}
			// Each round passes over the calls that stay in flight. When they take more
			// than half of the places, the number of places doubles. So a call passes
			// over one place on average, and there are at most four times as many places
			// as in-flight calls
			if (++this.taken > size / 2) {
				grow(current);
			}
		}
	}

	private static int size(Row[] rows) {
		return FIRST_PLACES << (rows.length - 1);
	}

	private static Row row(Row[] rows, int place) {
		return rows[Integer.SIZE - Integer.numberOfLeadingZeros(place / FIRST_PLACES)];
	}

	private synchronized void grow(Row[] from) {
		if (this.rows == from) {
			int size = size(from);
			Row[] more = Arrays.copyOf(from, from.length + 1);
			more[from.length] = new Row(size);
			this.next = size;
			this.taken = 0;
			this.rows = more;
		}
	}

	/**
	 * Free the place of a call that has ended.
	 */
	void end(int place) {
		row(this.rows, place).free(place);
		if (this.closed) {
			leaveWhenIdle();
		}
	}

	/** Return the calls that have not ended. */
	Stream<InFlightCall> calls() {
		return Stream.of(this.rows)
			.flatMap((row) -> IntStream.range(0, row.length()).<InFlightCall>mapToObj(row::get))
			.filter((call) -> call != null && !call.isOver());
	}

	/**
	 * Mark the connection as closed. Fire-and-forget requests continue.
	 */
	public void close() {
		// Set this first: a call that ends frees its place, then reads it, so one of the
		// two sees that no call is left
		this.closed = true;
		leaveWhenIdle();
	}

	private synchronized void leaveWhenIdle() {
		Row[] current = this.rows;
		while (this.left < size(current) && !row(current, this.left).isOpen(this.left)) {
			this.left++;
		}
		if (this.left == size(current)) {
			this.all.disconnect(this);
		}
	}

	/**
	 * A row of places, whose length is a power of two.
	 */
	private static final class Row extends AtomicReferenceArray<@Nullable InFlightCall> {

		private Row(int length) {
			super(length);
		}

		private int index(int place) {
			return place & (length() - 1);
		}

		private boolean take(int place, InFlightCall call) {
			int index = index(place);
			return get(index) == null && compareAndSet(index, null, call);
		}

		private boolean isOpen(int place) {
			InFlightCall call = get(index(place));
			return call != null && !call.isOver();
		}

		private void free(int place) {
			setRelease(index(place), null);
		}

	}

}
