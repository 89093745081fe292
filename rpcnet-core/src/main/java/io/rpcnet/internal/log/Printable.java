package io.rpcnet.internal.log;

import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Escapes text from outside for plain log lines. Line breaks, escape sequences and
 * changes of text direction are shown as codes, so that a peer cannot forge, colour or
 * hide log lines.
 * <p>
 * Structured logs do their own escaping and get the text unchanged.
 */
public final class Printable {

	// Static, as logging is configured for the whole process
	private static volatile boolean plain = true;

	private Printable() {
	}

	/**
	 * Turn escaping off for structured logs.
	 * @param structured whether the log format escapes all text itself, false by default
	 */
	public static void useStructured(boolean structured) {
		plain = !structured;
	}

	/**
	 * Return whether a string can be logged unchanged.
	 * @param text the text
	 * @return whether it has no line break, control character or change of direction
	 */
	public static boolean isPrintable(String text) {
		return text.codePoints().allMatch(Printable::isPrintable);
	}

	private static boolean isPrintable(int point) {
		return switch (Character.getType(point)) {
			case Character.CONTROL, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR, Character.SURROGATE ->
				false;
			case Character.FORMAT -> !isDirection(point);
			default -> true;
		};
	}

	// The code points with Unicode's property Bidi_Control
	private static boolean isDirection(int point) {
		return point == 0x061C || point == 0x200E || point == 0x200F || (point >= 0x202A && point <= 0x202E)
				|| (point >= 0x2066 && point <= 0x2069);
	}

	/**
	 * Escape a string for the log.
	 * @param text the text, or an object whose string form is used
	 * @return the text, unchanged if it is printable
	 */
	public static String text(@Nullable Object text) {
		String given = String.valueOf(text);
		return (plain && !isPrintable(given)) ? escaped(given) : given;
	}

	private static String escaped(String text) {
		return text.codePoints().mapToObj(Printable::shown).collect(Collectors.joining());
	}

	private static String shown(int point) {
		if (isPrintable(point)) {
			return Character.toString(point);
		}
		return (point == '\n') ? "\\n" : "\\u%04X".formatted(point);
	}

	/**
	 * Escape the messages of an exception and its causes for the log.
	 * @param thrown the exception
	 * @return the same exception if all messages are printable, otherwise a copy with the
	 * same stack traces
	 */
	public static Throwable thrown(Throwable thrown) {
		return (plain && !Causes.of(thrown).map(Throwable::toString).allMatch(Printable::isPrintable))
				? new Shown(thrown, Causes.MAX_DEPTH) : thrown;
	}

	private static final class Shown extends Exception {

		private static final long serialVersionUID = 1L;

		private Shown(Throwable thrown, int depth) {
			super(text(thrown), shown(thrown.getCause(), depth));
			setStackTrace(thrown.getStackTrace());
			if (depth > 0) {
				Stream.of(thrown.getSuppressed()).forEach((suppressed) -> addSuppressed(new Shown(suppressed, 0)));
			}
		}

		private static @Nullable Shown shown(@Nullable Throwable cause, int depth) {
			return (cause != null && depth > 0) ? new Shown(cause, depth - 1) : null;
		}

	}

}
