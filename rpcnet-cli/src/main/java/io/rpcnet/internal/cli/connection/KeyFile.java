package io.rpcnet.internal.cli.connection;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

import org.jspecify.annotations.Nullable;

/**
 * A file with certificates or a private key: PEM, or a PKCS #12 or JKS store.
 *
 * @param path the file
 * @param password the password of the key or the store, or null
 */
public record KeyFile(Path path, @Nullable String password) {

	private static final int MAX_SIZE = 16 * 1024 * 1024;

	byte[] read() {
		try (InputStream in = Files.newInputStream(this.path)) {
			byte[] content = in.readNBytes(MAX_SIZE + 1);
			if (content.length > MAX_SIZE) {
				throw unusable("is larger than 16 MB.", "Check the path.");
			}
			return content;
		}
		catch (IOException ex) {
			throw unusable("cannot be read.", "Check the path and the file permissions.");
		}
	}

	CallFailedException unusable(String reason, String advice) {
		return new CallFailedException("", "The file %s %s".formatted(this.path, reason), advice);
	}

	// Omits the password
	@Override
	public String toString() {
		return this.path.toString();
	}

}
