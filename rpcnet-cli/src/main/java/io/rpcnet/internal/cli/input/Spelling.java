package io.rpcnet.internal.cli.input;

import java.util.Locale;

/**
 * Recognizes misspelled names.
 */
public final class Spelling {

	private static final int MAX_EDITS = 2;

	private static final int LETTERS_PER_EDIT = 3;

	private Spelling() {
	}

	/**
	 * Return whether two names differ only in case, hyphens, underscores and a few typos.
	 */
	public static boolean resembles(String typed, String name) {
		String one = normalize(typed);
		String other = normalize(name);
		int edits = Math.min(MAX_EDITS, Math.max(one.length(), other.length()) / LETTERS_PER_EDIT);
		return isWithin(edits, one, other);
	}

	/**
	 * Return whether a name is the start of another name, or omits some of its letters
	 * after the first.
	 */
	public static boolean abbreviates(String typed, String name) {
		String letters = normalize(typed);
		String full = normalize(name);
		int matched = 0;
		for (int i = 0; i < full.length() && matched < letters.length(); i++) {
			matched += (full.charAt(i) == letters.charAt(matched)) ? 1 : 0;
		}
		return matched > 0 && matched == letters.length() && letters.charAt(0) == full.charAt(0);
	}

	private static String normalize(String name) {
		return name.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
	}

	/**
	 * Return whether a few edits make two strings equal. An edit inserts, removes or
	 * replaces a character, or swaps two adjacent ones.
	 */
	public static boolean isWithin(int edits, String one, String other) {
		int same = 0;
		while (same < one.length() && same < other.length() && one.charAt(same) == other.charAt(same)) {
			same++;
		}
		String left = one.substring(same);
		String right = other.substring(same);
		if (edits == 0 || left.isEmpty() || right.isEmpty()) {
			return Math.max(left.length(), right.length()) <= edits;
		}
		boolean swapped = left.startsWith(right.substring(0, 1), 1) && right.startsWith(left.substring(0, 1), 1);
		return isWithin(edits - 1, left.substring(1), right) || isWithin(edits - 1, left, right.substring(1))
				|| isWithin(edits - 1, left.substring(1), right.substring(1))
				|| (swapped && isWithin(edits - 1, left.substring(2), right.substring(2)));
	}

}
