package io.rpcnet.test;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Changes of one contract that affect callers. A change that affects several methods is
 * one sentence.
 */
final class ContractChanges {

	/** The methods by effect, by change. */
	private final Map<String, Map<String, TreeSet<String>>> changes = new LinkedHashMap<>();

	/**
	 * Add a change.
	 * @param change what has changed, as the first half of a sentence
	 * @param effect what happens to callers, with {@code %s} for the methods that they
	 * call
	 * @param method the name of the method
	 */
	void add(String change, String effect, String method) {
		this.changes.computeIfAbsent(change, (added) -> new LinkedHashMap<>())
			.computeIfAbsent(effect, (added) -> new TreeSet<>())
			.add("'" + method + "'");
	}

	/**
	 * Return one sentence for each change.
	 */
	List<String> sentences(String contract) {
		List<String> sentences = new ArrayList<>();
		this.changes.forEach((change, effects) -> {
			List<String> all = new ArrayList<>();
			effects.forEach((effect, methods) -> all.add(effect.formatted(join(List.copyOf(methods), " and "))));
			sentences.add("%s: %s, so %s.".formatted(contract, change, join(all, ", and ")));
		});
		return sentences;
	}

	private static String join(List<String> parts, String and) {
		int last = parts.size() - 1;
		return (last > 0) ? String.join(", ", parts.subList(0, last)) + and + parts.get(last) : parts.get(0);
	}

}
