package io.rpcnet.deploy.support;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Documents of all kinds, and a count of their words that is independent of the samples.
 */
public final class Document {

	private Document() {
	}

	/**
	 * Assert that a result of the demo is that of a document.
	 * @param result the line of JSON
	 * @param file the file as it was named
	 * @param document its text in UTF-8
	 */
	public static void assertResult(JsonNode result, String file, byte[] document) {
		Map<String, Long> counts = count(document);
		assertThat(result.get("file").asString()).isEqualTo(file);
		assertThat(result.get("bytes").asLong()).isEqualTo(document.length);
		assertThat(result.get("distinct").asLong()).isEqualTo(counts.size());
		assertThat(result.get("words").asLong()).isEqualTo(counts.values().stream().mapToLong((count) -> count).sum());
		assertThat(result.get("top").valueStream().map((word) -> word.get("word").asString() + word.get("count")))
			.containsExactlyElementsOf(counts.entrySet()
				.stream()
				.sorted(Map.Entry.<String, Long>comparingByValue()
					.reversed()
					.thenComparing(Map.Entry::getKey, Comparator.comparing((word) -> utf32(word))))
				.limit(20)
				.map((word) -> word.getKey() + word.getValue())
				.toList());
		assertThat(result.get("workers").valueStream().mapToLong((share) -> share.get("bytes").asLong()).sum())
			.isEqualTo(document.length);
	}

	private static String utf32(String word) {
		StringBuilder digits = new StringBuilder();
		word.codePoints().forEach((codePoint) -> digits.append("%06x".formatted(codePoint)));
		return digits.toString();
	}

	private static Map<String, Long> count(byte[] document) {
		Map<String, Long> counts = new HashMap<>();
		Pattern.compile("\\p{L}+")
			.matcher(new String(document, StandardCharsets.UTF_8))
			.results()
			.forEach((word) -> counts.merge(word.group().toLowerCase(Locale.ROOT), 1L, Long::sum));
		return counts;
	}

	public static byte[] text(long seed, int size) {
		Random random = new Random(seed);
		String[] separators = { " ", " ", " ", "\n", ", ", "'", "\u3002", "42", " \ud83d\ude00 " };
		String[] syllables = { "ta", "Ro", "\u00e9", "\u0130", "\u03a3", "\u5b57", "\ud835\udc00", "n",
				"\ud801\udc00" };
		StringBuilder text = new StringBuilder();
		while (text.length() < size) {
			for (int i = (int) Math.abs(random.nextGaussian() * 3); i >= 0; i--) {
				text.append(syllables[random.nextInt(syllables.length)]);
			}
			text.append(separators[random.nextInt(separators.length)]);
		}
		return text.toString().getBytes(StandardCharsets.UTF_8);
	}

}
