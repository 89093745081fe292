package io.rpcnet.internal.cli.json;

import java.util.HexFormat;

/**
 * Escapes text from outside for the terminal: line breaks, escape sequences and changes
 * of text direction are shown as codes.
 */
public final class Printable {

	private static final HexFormat HEX = HexFormat.of().withUpperCase();

	private Printable() {
	}

	public static boolean isPrintable(String text) {
		return text.codePoints().allMatch(Printable::isPrintable);
	}

	private static boolean isPrintable(int point) {
		return switch (Character.getType(point)) {
			case Character.CONTROL, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR, Character.SURROGATE ->
				false;
			// The code points with Unicode's property Bidi_Control
			case Character.FORMAT -> point != 0x061C && point != 0x200E && point != 0x200F
					&& (point < 0x202A || point > 0x202E) && (point < 0x2066 || point > 0x2069);
			default -> true;
		};
	}

	/**
	 * Return a string with JSON escapes for all characters that are not printable.
	 */
	public static String text(String text) {
		if (isPrintable(text)) {
			return text;
		}
		StringBuilder escaped = new StringBuilder();
		text.codePoints().forEach((point) -> append(escaped, point));
		return escaped.toString();
	}

	public static void append(StringBuilder text, int point) {
		if (isPrintable(point)) {
			text.appendCodePoint(point);
		}
		else if (point == '\n') {
			text.append("\\n");
		}
		else {
			// None of these is beyond U+FFFF
			text.append("\\u").append(HEX.toHexDigits((char) point));
		}
	}

}
