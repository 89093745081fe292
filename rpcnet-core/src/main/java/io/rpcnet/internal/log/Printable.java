package io.rpcnet.internal.log;

import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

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
	 * same stack traces, and if possible with the same classes
	 */
	public static Throwable thrown(Throwable thrown) {
		return (plain && !Causes.of(thrown).map(Throwable::toString).allMatch(Printable::isPrintable))
				? copy(thrown, Causes.MAX_DEPTH) : thrown;
	}

	private static Throwable copy(Throwable thrown, int depth) {
		Throwable next = (depth > 0) ? thrown.getCause() : null;
		Throwable cause = (next != null) ? copy(next, depth - 1) : null;
		Throwable copy = Objects.requireNonNullElseGet(OwnClass.copy(thrown, cause),
				() -> new Shown(text(thrown), cause));
		copy.setStackTrace(thrown.getStackTrace());
		if (depth > 0) {
			Stream.of(thrown.getSuppressed()).forEach((suppressed) -> copy.addSuppressed(copy(suppressed, 0)));
		}
		return copy;
	}

	/**
	 * Copies an exception as an instance of its own class. A structured file gets the
	 * same exception as a plain console, and reports that class as the type of the error.
	 */
	private static final class OwnClass extends ClassValue<Constructor<?>> {

		private static final OwnClass CONSTRUCTORS = new OwnClass();

		// As in deserialization, the class's own constructors do not run. A direct
		// reference to the factory causes a warning that cannot be suppressed
		@Override
		protected Constructor<?> computeValue(Class<?> type) {
			try {
				Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
				return (Constructor<?>) factory
					.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
					.invoke(factory.getMethod("getReflectionFactory").invoke(null), type,
							Throwable.class.getConstructor(String.class, Throwable.class));
			}
			catch (ReflectiveOperationException ex) {
				throw new IllegalStateException(ex);
			}
		}

		/**
		 * Return a copy that shows exactly the escaped text, or null if there is none.
		 */
		private static @Nullable Throwable copy(Throwable thrown, @Nullable Throwable cause) {
			// Some classes add their fields to the message, and others return only those
			Throwable copy = copy(thrown, cause, false);
			return (copy != null) ? copy : copy(thrown, cause, true);
		}

		private static @Nullable Throwable copy(Throwable thrown, @Nullable Throwable cause, boolean withFields) {
			try {
				String message = (thrown.getMessage() != null) ? text(thrown.getMessage()) : null;
				Throwable copy = (Throwable) CONSTRUCTORS.get(thrown.getClass()).newInstance(message, cause);
				if (withFields) {
					ReflectionUtils.doWithFields(thrown.getClass(), (field) -> {
						Object value = field.get(thrown);
						field.set(copy, (value instanceof String string) ? text(string) : value);
					}, (field) -> !Modifier.isStatic(field.getModifiers())
							&& field.getDeclaringClass() != Throwable.class && field.trySetAccessible());
				}
				boolean same = Objects.equals(copy.getMessage(), message) && copy.toString().equals(text(thrown))
						&& copy.getCause() == cause;
				return same ? copy : null;
			}
			// A native image has no such constructors, and a method may need a missing
			// field
			catch (ReflectiveOperationException | RuntimeException | LinkageError ex) {
				return null;
			}
		}

	}

	/** Stands for an exception that cannot be copied, and names it in its message. */
	private static final class Shown extends Exception {

		private static final long serialVersionUID = 1L;

		private Shown(String text, @Nullable Throwable cause) {
			super(text, cause);
		}

	}

}
