package io.rpcnet.internal.cli.session;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

import org.yaml.snakeyaml.reader.UnicodeReader;

import io.rpcnet.internal.cli.terminal.UsageException;

/**
 * Reads the clusters file and files with secrets, in the encodings in which editors and
 * PowerShell save them.
 */
final class ConfigText {

	private static final int MAX_SIZE = 1024 * 1024;

	private ConfigText() {
	}

	/**
	 * Read a file without its byte-order mark.
	 * @param description what the file is, for messages
	 */
	static String read(Path file, String description) {
		try (InputStream in = Files.newInputStream(file)) {
			byte[] content = in.readNBytes(MAX_SIZE + 1);
			if (content.length > MAX_SIZE) {
				throw new UsageException("the %s %s is larger than 1 MB".formatted(description, file));
			}
			String text = decode(content);
			if (text.indexOf('\0') >= 0) {
				throw new UsageException("the %s %s is not text in UTF-8 or UTF-16".formatted(description, file));
			}
			return text.replace("\uFEFF", "");
		}
		catch (IOException ex) {
			throw new UsageException("the %s %s %s".formatted(description, file,
					(ex instanceof NoSuchFileException) ? "does not exist" : "cannot be read"));
		}
	}

	private static String decode(byte[] content) {
		try (Reader reader = reader(content)) {
			StringWriter text = new StringWriter();
			reader.transferTo(text);
			return text.toString();
		}
		catch (IOException ex) {
			// The fallback of the JDK's PropertyResourceBundle
			return new String(content, StandardCharsets.ISO_8859_1);
		}
	}

	// In UTF-16 without a mark, the first character is ASCII and so has a zero byte
	private static Reader reader(byte[] content) {
		InputStream in = new ByteArrayInputStream(content);
		if (content.length < 2 || (content[0] != 0 && content[1] != 0)) {
			return new UnicodeReader(in);
		}
		Charset charset = (content[0] == 0) ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
		return new InputStreamReader(in, charset.newDecoder());
	}

}
