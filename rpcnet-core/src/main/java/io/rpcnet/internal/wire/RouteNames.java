package io.rpcnet.internal.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * A hash table from the bytes of a routing tag to its string, so that requests to known
 * routes create no strings. Immutable.
 */
public final class RouteNames {

	/**
	 * An empty table.
	 */
	public static final RouteNames NONE = new RouteNames(List.of());

	private final @Nullable Name[] table;

	/**
	 * Create the table.
	 * @param names the names of the routes, and the hashes of their parameter names
	 */
	public RouteNames(Collection<String> names) {
		this.table = new Name[Integer.highestOneBit(Math.max(1, names.size())) * 4];
		names.forEach((name) -> add(new Name(name, name.getBytes(StandardCharsets.UTF_8))));
	}

	private void add(Name name) {
		int slot = slot(name.bytes(), 0, name.bytes().length);
		while (this.table[slot] != null) {
			slot = next(slot);
		}
		this.table[slot] = name;
	}

	private int slot(byte[] bytes, int from, int to) {
		int hash = 0;
		for (int i = from; i < to; i++) {
			hash = 31 * hash + bytes[i];
		}
		return (hash ^ (hash >>> 16)) & (this.table.length - 1);
	}

	private int next(int slot) {
		return (slot + 1) & (this.table.length - 1);
	}

	/**
	 * Return the string of a UTF-8 name: the existing one for a known name, otherwise a
	 * new one.
	 */
	String get(byte[] bytes, int from, int to) {
		int slot = slot(bytes, from, to);
		for (Name name = this.table[slot]; name != null; name = this.table[slot]) {
			if (Arrays.equals(name.bytes(), 0, name.bytes().length, bytes, from, to)) {
				return name.text();
			}
			slot = next(slot);
		}
		return new String(bytes, from, to - from, StandardCharsets.UTF_8);
	}

	private record Name(String text, byte[] bytes) {

	}

}
