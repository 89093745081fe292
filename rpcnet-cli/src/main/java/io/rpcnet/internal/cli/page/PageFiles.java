package io.rpcnet.internal.cli.page;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the resources of the web UI and fills its HTML templates.
 */
final class PageFiles {

	private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{([a-z-]+)}}");

	private PageFiles() {
	}

	/**
	 * Concatenate resources of this package.
	 */
	static String read(String... names) {
		StringBuilder text = new StringBuilder();
		for (String name : names) {
			try (InputStream file = PageFiles.class.getResourceAsStream(name)) {
				if (file == null) {
					throw new IllegalStateException("The jar has no '%s'".formatted(name));
				}
				text.append(new String(file.readAllBytes(), StandardCharsets.UTF_8));
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}
		// Browsers normalize line breaks before they compare hashes
		return text.toString().replace("\r\n", "\n");
	}

	/**
	 * Replace each placeholder of a template, without escaping.
	 */
	static String fill(String template, Map<String, String> values) {
		return PLACEHOLDER.matcher(template)
			.replaceAll((found) -> Matcher.quoteReplacement(values.getOrDefault(found.group(1), found.group())));
	}

	/**
	 * Return the Content-Security-Policy source that allows an inline script or style.
	 */
	static String hash(String content) {
		try {
			byte[] hash = MessageDigest.getInstance("SHA-256").digest(content.getBytes(StandardCharsets.UTF_8));
			return "'sha256-%s'".formatted(Base64.getEncoder().encodeToString(hash));
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("Every JDK has SHA-256", ex);
		}
	}

}
