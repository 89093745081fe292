package io.rpcnet.internal.cli.input;

import java.io.ByteArrayOutputStream;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;

import io.rpcnet.internal.cli.schema.InvalidValueException;

/**
 * An open file, or standard input. It is read once, and closed at its end.
 *
 * @param name the name in messages
 * @param stream the content
 */
public record Source(String name, InputStream stream) {

	public static Source standardInput(InputStream stream) {
		return new Source("standard input", stream);
	}

	public static Source file(String path) {
		try {
			return new Source("the file '" + path + "'", new FileInputStream(path));
		}
		catch (FileNotFoundException ex) {
			// The message is the path and the operating system's reason
			throw new InvalidValueException("cannot read the file " + ex.getMessage());
		}
	}

	public byte[] bytes() {
		try (InputStream content = this.stream) {
			// Unlike readAllBytes(), this never seeks, so the file may be a pipe
			ByteArrayOutputStream bytes = new ByteArrayOutputStream();
			content.transferTo(bytes);
			return bytes.toByteArray();
		}
		catch (IOException ex) {
			throw unreadable(ex);
		}
	}

	/**
	 * Return the text without the line breaks at its end, which editors and {@code echo}
	 * add.
	 */
	public String text() {
		StringWriter text = new StringWriter();
		try (Reader reader = reader()) {
			reader.transferTo(text);
		}
		catch (IOException ex) {
			throw unreadable(ex);
		}
		StringBuffer content = text.getBuffer();
		int end = content.length();
		while (end > 0 && (content.charAt(end - 1) == '\n' || content.charAt(end - 1) == '\r')) {
			end--;
		}
		return withoutMark(content.substring(0, end));
	}

	static String withoutMark(String text) {
		return (text.indexOf(TextReader.BYTE_ORDER_MARK) == 0) ? text.substring(1) : text;
	}

	Reader reader() {
		return new TextReader(this.stream);
	}

	InvalidValueException unreadable(IOException cause) {
		return new InvalidValueException("cannot read %s: %s".formatted(this.name,
				(cause instanceof CharacterCodingException)
						? "it is neither UTF-8 nor UTF-16 with a byte-order mark; save it as UTF-8"
						: cause.getMessage()));
	}

}
