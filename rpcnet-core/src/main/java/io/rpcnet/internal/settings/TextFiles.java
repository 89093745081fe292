package io.rpcnet.internal.settings;

import java.io.ByteArrayInputStream;
import java.io.IOException;

import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * Decodes the text files that properties name.
 */
public final class TextFiles {

	private TextFiles() {
	}

	/**
	 * Decode a file in UTF-8, or in UTF-16 with a byte-order mark, as PowerShell writes
	 * it. Text in another encoding is {@link #isGarbled garbled}, but does not affect the
	 * other lines.
	 * @param content the bytes of the file
	 * @return the text without byte-order marks, which concatenated files also have in
	 * the middle
	 */
	public static String decode(byte[] content) throws IOException {
		try (UnicodeReader reader = new UnicodeReader(new ByteArrayInputStream(content))) {
			// Reads only the mark
			reader.read(new char[0]);
			return new String(content, reader.getEncoding()).replace("\ufeff", "");
		}
	}

	/**
	 * Return whether decoded text was in another encoding. UTF-32, and UTF-16 without a
	 * mark, result in NUL characters.
	 */
	public static boolean isGarbled(String text) {
		return text.indexOf('\ufffd') >= 0 || text.indexOf(0) >= 0;
	}

}
