package io.rpcnet.internal.credentials;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

import reactor.core.publisher.Mono;

import io.rpcnet.internal.settings.TextFiles;
import io.rpcnet.token.RpcTokenProvider;

/**
 * Reads a token from a file that was written by an editor, a shell or Kubernetes.
 *
 * @param path the file
 */
public record TokenFile(Path path) implements RpcTokenProvider {

	private static final int LARGEST = 64 * 1024;

	@Override
	public Mono<String> token() {
		return Mono.fromCallable(this::read);
	}

	private String read() throws IOException {
		try {
			if (Files.size(this.path) > LARGEST) {
				throw new IOException("'%s' is larger than %d bytes".formatted(this.path, LARGEST));
			}
			String token = TextFiles.decode(Files.readAllBytes(this.path));
			if (TextFiles.isGarbled(token)) {
				throw new IOException("'%s' is not UTF-8 text: save it as UTF-8".formatted(this.path));
			}
			return token;
		}
		catch (NoSuchFileException ex) {
			throw new IOException("'%s' does not exist".formatted(this.path), ex);
		}
	}

}
