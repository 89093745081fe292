package io.rpcnet.sample.worker;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ObjIntConsumer;

import org.jspecify.annotations.Nullable;

/**
 * Counts equal runs of bytes before anything is decoded, because most words of a text
 * occur often. Words are within runs: these consist of ASCII letters, which become lower
 * case, and of the bytes of all other characters.
 */
final class Runs {

	/** For each byte, what it becomes in a run, or zero if it separates runs. */
	private static final int[] UNITS = new int[256];

	/**
	 * The hash reads a run as a number in base 255. For runs up to this length, that
	 * number fits into a {@code long}, so their bytes need not be compared.
	 */
	private static final int EXACT_LENGTH = 8;

	static {
		Arrays.setAll(UNITS,
				(unit) -> (unit >= 0x80) ? unit : Character.isLetter(unit) ? Character.toLowerCase(unit) : 0);
	}

	private final List<Run> distinct = new ArrayList<>();

	private final byte[] text;

	/** A hash table with open addressing, at most half full. */
	private @Nullable Run[] table = new Run[1024];

	Runs(byte[] utf8) {
		byte[] text = utf8.clone();
		this.text = text;
		int start = 0;
		long hash = 0;
		for (int i = 0; i < text.length; i++) {
			int unit = UNITS[text[i] & 0xFF];
			if (unit != 0) {
				text[i] = (byte) unit;
				hash = 255 * hash + unit;
			}
			else {
				if (start < i) {
					add(start, i - start, hash);
				}
				start = i + 1;
				hash = 0;
			}
		}
		if (start < text.length) {
			add(start, text.length - start, hash);
		}
	}

	private void add(int start, int length, long hash) {
		int slot = slot(hash);
		for (Run run = this.table[slot]; run != null; run = this.table[slot]) {
			if (run.hash == hash && run.length == length && (length <= EXACT_LENGTH || isAt(run, start))) {
				run.count++;
				return;
			}
			slot = next(slot);
		}
		Run run = new Run(start, length, hash);
		this.table[slot] = run;
		this.distinct.add(run);
		if (2 * this.distinct.size() > this.table.length) {
			grow();
		}
	}

	// Multiplying spreads similar hashes over the table
	private int slot(long hash) {
		return (int) (hash * 0x9E3779B97F4A7C15L >>> 32) & this.table.length - 1;
	}

	private int next(int slot) {
		return slot + 1 & this.table.length - 1;
	}

	private boolean isAt(Run run, int start) {
		return Arrays.equals(this.text, run.start, run.start + run.length, this.text, start, start + run.length);
	}

	private void grow() {
		this.table = new Run[4 * this.table.length];
		for (Run run : this.distinct) {
			int slot = slot(run.hash);
			while (this.table[slot] != null) {
				slot = next(slot);
			}
			this.table[slot] = run;
		}
	}

	int size() {
		return this.distinct.size();
	}

	/**
	 * Decode each distinct run. Malformed bytes become U+FFFD.
	 * @param consumer receives the run and how often it occurs
	 */
	void forEach(ObjIntConsumer<String> consumer) {
		for (Run run : this.distinct) {
			consumer.accept(new String(this.text, run.start, run.length, StandardCharsets.UTF_8), run.count);
		}
	}

	private static final class Run {

		private final int start;

		private final int length;

		private final long hash;

		private int count = 1;

		private Run(int start, int length, long hash) {
			this.start = start;
			this.length = length;
			this.hash = hash;
		}

	}

}
