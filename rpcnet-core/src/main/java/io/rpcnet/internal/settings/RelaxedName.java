package io.rpcnet.internal.settings;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * A name reduced to what matters when it is the key of a property. Case, dashes and dots
 * do not matter, because environment variables cannot express them.
 *
 * @param letters the letters and digits, in lower case
 */
public record RelaxedName(String letters) {

	/** From this length on, a name may have two typing mistakes. */
	private static final int LONG_NAME = 10;

	/**
	 * Reduce a name to its letters and digits.
	 * @param name the name
	 * @return the reduced name, which may be empty
	 */
	public static RelaxedName of(String name) {
		StringBuilder letters = new StringBuilder();
		name.codePoints().filter(Character::isLetterOrDigit).forEach(letters::appendCodePoint);
		return new RelaxedName(letters.toString().toLowerCase(Locale.ROOT));
	}

	/**
	 * Reduce each element of a key to its letters and digits.
	 * @param key the key of a property
	 * @return the reduced elements, separated by dots
	 */
	static String path(String key) {
		ConfigurationPropertyName name = ConfigurationPropertyName.adapt(key, '.');
		return IntStream.range(0, name.getNumberOfElements())
			.mapToObj((index) -> of(name.getElement(index, ConfigurationPropertyName.Form.ORIGINAL)).letters)
			.collect(Collectors.joining("."));
	}

	/**
	 * Return the names that are equal to this one after reduction.
	 * @param names the available names
	 * @return the matching names
	 */
	public List<String> among(Collection<String> names) {
		return names.stream().filter((name) -> of(name).equals(this)).toList();
	}

	/**
	 * Return the name that is most similar to this one.
	 * @param names the available names, at least one
	 * @return the most similar name
	 */
	public String nearest(Collection<String> names) {
		return names.stream().min(Comparator.comparingInt((name) -> distance(of(name).letters))).orElseThrow();
	}

	/**
	 * Return the most similar of some names with dots, such as contracts, if it may be
	 * the one that was meant.
	 * @param name the name, which matches none of the others
	 * @param names the available names
	 * @return the most similar name, or null if the last part of none is similar to that
	 * of the name
	 */
	public static @Nullable String similar(String name, Collection<String> names) {
		RelaxedName last = of(lastPart(name));
		List<String> meant = names.stream()
			.filter((other) -> last.distance(of(lastPart(other)).letters) <= (last.letters.length() + 2) / 3)
			.toList();
		return meant.isEmpty() ? null : of(name).nearest(meant);
	}

	/**
	 * Return whether another name differs from this one only by a typing mistake. Other
	 * digits are no mistake, because they tell versions apart.
	 */
	public boolean isMistypedAs(String other) {
		String meant = of(other).letters;
		// Two swapped letters are one mistake
		boolean swapped = Arrays.equals(this.letters.chars().sorted().toArray(), meant.chars().sorted().toArray());
		// A shared prefix does not make two short names similar
		int mistakes = (swapped || lastPart(other).length() >= LONG_NAME) ? 2 : 1;
		return distance(meant) <= mistakes && this.letters.replaceAll("\\D", "").equals(meant.replaceAll("\\D", ""));
	}

	private static String lastPart(String name) {
		return name.substring(name.lastIndexOf('.') + 1);
	}

	/**
	 * Return how many letters to insert, remove or change to turn this name into another
	 * one.
	 * @see "V. I. Levenshtein, Binary codes capable of correcting deletions, insertions,
	 * and reversals, 1966"
	 */
	private int distance(String other) {
		int[] row = IntStream.rangeClosed(0, other.length()).toArray();
		for (int i = 1; i <= this.letters.length(); i++) {
			int diagonal = row[0];
			row[0] = i;
			for (int j = 1; j < row.length; j++) {
				int changed = diagonal + ((this.letters.charAt(i - 1) != other.charAt(j - 1)) ? 1 : 0);
				diagonal = row[j];
				row[j] = Math.min(changed, 1 + Math.min(row[j], row[j - 1]));
			}
		}
		return row[other.length()];
	}

}
