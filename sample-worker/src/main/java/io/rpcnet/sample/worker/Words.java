package io.rpcnet.sample.worker;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Splits text into words: maximal runs of letters, as {@link Character#isLetter(int)}
 * tells them from code points.
 */
final class Words {

	private Words() {
	}

	static Map<String, Integer> count(byte[] utf8) {
		Runs runs = new Runs(utf8);
		// In the order of their hashes, the director finds the words
		// with few cache misses
		Map<String, Integer> counts = new HashMap<>(2 * runs.size());
		runs.forEach((run, times) -> {
			if (isAscii(run)) {
				counts.merge(run, times, Integer::sum);
			}
			else {
				// U+FFFD, which replaces malformed bytes, is no
				// letter and separates words
				count(run, times, counts);
			}
		});
		return counts;
	}

	private static boolean isAscii(String run) {
		for (int i = 0; i < run.length(); i++) {
			if (run.charAt(i) >= 0x80) {
				return false;
			}
		}
		return true;
	}

	private static void count(String text, int times, Map<String, Integer> counts) {
		int start = -1;
		int index = 0;
		while (index < text.length()) {
			int codePoint = text.codePointAt(index);
			if (!Character.isLetter(codePoint)) {
				add(counts, text, start, index, times);
				start = -1;
			}
			else if (start < 0) {
				start = index;
			}
			index += Character.charCount(codePoint);
		}
		add(counts, text, start, text.length(), times);
	}

	private static void add(Map<String, Integer> counts, String text, int start, int end, int times) {
		if (start >= 0) {
			counts.merge(text.substring(start, end).toLowerCase(Locale.ROOT), times, Integer::sum);
		}
	}

}
