package io.rpcnet.internal.settings;

import java.nio.charset.StandardCharsets;

/**
 * Decodes text files, whichever editor or shell has written them.
 */
public final class TextFiles {

	private TextFiles() {
	}

	/**
	 * Decode a file as UTF-16 if it begins with such a byte order mark, as PowerShell
	 * writes it, and as UTF-8 otherwise.
	 * @param content the bytes of the file
	 * @return the text without the byte order mark
	 */
	public static String decode(byte[] content) {
		int mark = (content.length < 2) ? 0 : (content[0] & 0xFF) << Byte.SIZE | (content[1] & 0xFF);
		return (mark == 0xFEFF || mark == 0xFFFE) ? new String(content, StandardCharsets.UTF_16)
				: new String(content, StandardCharsets.UTF_8).replaceFirst("^\uFEFF", "");
	}

}
