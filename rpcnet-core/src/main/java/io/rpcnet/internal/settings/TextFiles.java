package io.rpcnet.internal.settings;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;

import org.springframework.util.FileCopyUtils;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * Decodes the text files that properties name.
 */
public final class TextFiles {

	private TextFiles() {
	}

	/**
	 * Decode a file in UTF-8, or in UTF-16 with a byte-order mark, as PowerShell writes
	 * it.
	 * @param content the bytes of the file
	 * @return the text without the byte-order mark
	 * @throws CharacterCodingException if the file has another encoding
	 */
	public static String decode(byte[] content) throws IOException {
		String text = FileCopyUtils.copyToString(new UnicodeReader(new ByteArrayInputStream(content)));
		// UTF-32, and UTF-16 without a mark, decode without an error, but to NUL
		// characters
		if (text.indexOf(0) >= 0) {
			throw new CharacterCodingException();
		}
		return text;
	}

}
