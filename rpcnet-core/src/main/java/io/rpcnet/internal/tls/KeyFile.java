package io.rpcnet.internal.tls;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

import org.springframework.boot.ssl.pem.PemContent;
import org.springframework.core.io.Resource;
import org.springframework.core.io.ResourceLoader;

/**
 * The content that a property of an SSL bundle refers to: usually a file, but the
 * property may contain the PEM text itself.
 *
 * @param key the property
 * @param name the name for messages; never the content
 * @param path the path of the file for shell commands
 * @param content the bytes of the file
 */
record KeyFile(String key, String name, String path, byte[] content) {

	private static final int LARGEST = 64 * 1024 * 1024;

	private static final Pattern CONTENT = Pattern.compile("(?s).*-----BEGIN.*|base64:.*|[A-Za-z0-9+/=\\s]{80,}");

	/**
	 * Read the content that a property refers to.
	 * @param location the value of the property
	 * @throws IOException if the file cannot be read
	 */
	static KeyFile read(String key, String location, ResourceLoader resources) throws IOException {
		if (PemContent.isPresentInText(location)) {
			return new KeyFile(key, name(location), "<file>", location.getBytes(StandardCharsets.UTF_8));
		}
		Resource resource = resources.getResource(location);
		try (InputStream content = resource.getInputStream()) {
			return new KeyFile(key, name(location), resource.isFile() ? resource.getFile().getPath() : "<file>",
					content.readNBytes(LARGEST));
		}
	}

	/**
	 * Return the name of a location for messages: the location, unless it is itself a key
	 * or certificate.
	 */
	static String name(String location) {
		return CONTENT.matcher(location).matches() ? "an inline value" : location;
	}

	String text() {
		return new String(this.content, StandardCharsets.UTF_8);
	}

}
