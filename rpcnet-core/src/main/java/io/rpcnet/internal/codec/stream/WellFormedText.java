package io.rpcnet.internal.codec.stream;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.util.JsonGeneratorDecorator;
import tools.jackson.core.util.JsonGeneratorDelegate;

/**
 * Replaces halves of surrogate pairs by U+FFFD when writing JSON. Such a half remains
 * when a string is cut in the middle of an emoji. Jackson would escape it, and then
 * reject it in a field name. Some other libraries reject it everywhere.
 *
 * @see "RFC 8259, section 8.2"
 */
public final class WellFormedText implements JsonGeneratorDecorator {

	private static final int REPLACEMENT = 0xFFFD;

	@Override
	public JsonGenerator decorate(TokenStreamFactory factory, JsonGenerator generator) {
		return new Generator(generator);
	}

	/**
	 * Return the string with each half of a surrogate pair replaced, or the same string
	 * if it has none.
	 */
	public static String of(String text) {
		for (int i = 0; i < text.length(); i++) {
			if (Character.isSurrogate(text.charAt(i)) && isHalf(text.codePointAt(i++))) {
				return replaced(text);
			}
		}
		return text;
	}

	private static String replaced(String text) {
		int[] points = text.codePoints().map((point) -> isHalf(point) ? REPLACEMENT : point).toArray();
		return new String(points, 0, points.length);
	}

	private static boolean isHalf(int point) {
		return point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE;
	}

	private static final class Generator extends JsonGeneratorDelegate {

		private Generator(JsonGenerator generator) {
			super(generator);
		}

		@Override
		public JsonGenerator writeName(String name) {
			return super.writeName(of(name));
		}

		@Override
		public JsonGenerator writeString(String value) {
			return super.writeString((value != null) ? of(value) : null);
		}

	}

}
