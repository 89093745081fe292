package io.rpcnet.internal.codec.jackson;

import java.io.Serializable;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;

import org.jspecify.annotations.Nullable;

/**
 * Takes the place of the comparator of a sorted set or map, which cannot be sent. The
 * elements that have arrived keep their order. Any others follow, in their natural order.
 *
 * @param positions the position of each element that has arrived
 */
record ArrivalOrder(Map<Object, Integer> positions) implements Comparator<Object>, Serializable {

	/**
	 * Return a comparator that sorts elements as they are, or null for the natural order.
	 */
	static @Nullable Comparator<Object> of(Collection<?> elements) {
		if (isNatural(elements)) {
			return null;
		}
		if (allFollow(elements, (order) -> order < 0)) {
			return Collections.reverseOrder();
		}
		Map<Object, Integer> positions = new HashMap<>();
		elements.forEach((element) -> positions.putIfAbsent(element, positions.size()));
		// Equal elements share a position, and the natural order rejects null
		return positions.containsKey(null) ? null : new ArrivalOrder(positions);
	}

	static boolean isNatural(Collection<?> elements) {
		return allFollow(elements, (order) -> order > 0);
	}

	/**
	 * Return whether elements have a natural order.
	 */
	static boolean areComparable(Collection<?> elements) {
		return allFollow(elements, (order) -> true);
	}

	/**
	 * Return whether each element can be compared with the previous one, with an expected
	 * result.
	 */
	private static boolean allFollow(Collection<?> elements, IntPredicate expected) {
		Object previous = null;
		try {
			for (Object element : elements) {
				if (!(element instanceof Comparable)
						|| (previous != null && !expected.test(compareNaturally(element, previous)))) {
					return false;
				}
				previous = element;
			}
			return true;
		}
		// Each element is comparable, but not with the others
		catch (ClassCastException ex) {
			return false;
		}
	}

	@SuppressWarnings("unchecked")
	private static int compareNaturally(Object one, Object other) {
		return ((Comparable<Object>) one).compareTo(other);
	}

	@Override
	public int compare(Object one, Object other) {
		int first = this.positions.getOrDefault(one, Integer.MAX_VALUE);
		int second = this.positions.getOrDefault(other, Integer.MAX_VALUE);
		return (first == Integer.MAX_VALUE && second == Integer.MAX_VALUE) ? compareNaturally(one, other)
				: Integer.compare(first, second);
	}

}
