package io.rpcnet.internal.cbor;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Collections, arrays of objects, and maps with strings as keys.
 */
public final class CborContainers {

	// Jackson rejects much longer keys
	static final int LONGEST_KEY = 1000;

	// The announced length may be false, so a longer list grows as its elements are read
	private static final int MAX_INITIAL_CAPACITY = 64;

	/** A list ends with the announced capacity, which may just avoid a huge array. */
	private static final int GROWTH = 8;

	private CborContainers() {
	}

	/**
	 * Writes a collection or an array.
	 *
	 * @param element accepts each element
	 */
	public record ElementsWriter(CborWriter element) implements CborWriter {

		@Override
		public void write(CborOutput out, Object value) {
			Collection<?> elements = (value instanceof Object[] array) ? Arrays.asList(array) : (Collection<?>) value;
			int missing = elements.size();
			out.enter();
			out.writeHead(CborOutput.ARRAY, missing);
			for (Object each : elements) {
				out.write(this.element, each);
				missing--;
			}
			UnusualCborException.require(missing == 0);
			out.leave();
		}

	}

	/**
	 * Reads an {@link ArrayList} or a {@link LinkedHashSet}.
	 *
	 * @param element reads each element
	 * @param set whether to create a set
	 */
	public record ElementsReader(CborReader element, boolean set) implements CborReader {

		@Override
		public Collection<@Nullable Object> read(CborInput in) {
			in.enter();
			int count = in.readCount(CborOutput.ARRAY);
			int capacity = Math.min(Math.max(count, 0), MAX_INITIAL_CAPACITY);
			Collection<@Nullable Object> elements = this.set ? new LinkedHashSet<>() : new ArrayList<>(capacity);
			for (int i = 0; !in.skipEnd(count, i); i++) {
				if (i == capacity && count > 0 && elements instanceof ArrayList<?> list) {
					capacity = (int) Math.min(count, (long) GROWTH * capacity);
					list.ensureCapacity(capacity);
				}
				elements.add(this.element.read(in));
			}
			in.leave();
			return elements;
		}

	}

	/**
	 * Writes a map.
	 *
	 * @param value accepts each value
	 */
	public record EntriesWriter(CborWriter value) implements CborWriter {

		@Override
		public boolean accepts(Object map) {
			for (Map.Entry<?, ?> entry : ((Map<?, ?>) map).entrySet()) {
				if (!(entry.getKey() instanceof String key) || key.length() > LONGEST_KEY) {
					return false;
				}
			}
			return true;
		}

		@Override
		public void write(CborOutput out, Object map) {
			out.enter();
			out.write(CborOutput.MAP + CborOutput.INDEFINITE);
			for (Map.Entry<?, ?> entry : ((Map<?, ?>) map).entrySet()) {
				out.writeText((String) entry.getKey());
				out.write(this.value, entry.getValue());
			}
			out.write(CborOutput.BREAK);
			out.leave();
		}

	}

	/**
	 * Reads a {@link LinkedHashMap}.
	 *
	 * @param value reads each value
	 */
	public record EntriesReader(CborReader value) implements CborReader {

		@Override
		public Object read(CborInput in) {
			in.enter();
			int count = in.readCount(CborOutput.MAP);
			Map<String, @Nullable Object> map = new LinkedHashMap<>();
			for (int i = 0; !in.skipEnd(count, i); i++) {
				map.put(in.readKey(), this.value.read(in));
			}
			in.leave();
			return map;
		}

	}

}
