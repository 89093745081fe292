package io.rpcnet.sample.director.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import org.yaml.snakeyaml.reader.UnicodeReader;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/**
 * A file whose text is sent as UTF-8.
 *
 * @param path the file
 * @param encoding its encoding. With UTF-8, a byte-order mark may also select UTF-16
 */
record TextFile(Path path, Charset encoding) {

	private static final int PIECE = 128 * 1024;

	/**
	 * Read the text, a piece when one is requested, on a thread that may wait for the
	 * disk.
	 * @return pieces in UTF-8, or an {@link IllegalArgumentException} if the file has
	 * another encoding
	 */
	Flux<byte[]> pieces() {
		return Flux.using(() -> Files.newInputStream(this.path), this::pieces)
			.onErrorMap(CharacterCodingException.class, (ex) -> new IllegalArgumentException(
					"'%s' is not text in %s. Set its encoding, for example --encoding windows-1252, or save it as UTF-8"
						.formatted(this.path, this.encoding),
					ex))
			.subscribeOn(Schedulers.boundedElastic());
	}

	private Flux<byte[]> pieces(InputStream in) {
		Reader reader = this.encoding.equals(StandardCharsets.UTF_8) ? new UnicodeReader(in)
				: new InputStreamReader(in, this.encoding.newDecoder());
		CharBuffer buffer = CharBuffer.allocate(PIECE);
		return Flux.generate((sink) -> {
			try {
				String text = next(reader, buffer);
				if (text.isEmpty()) {
					sink.complete();
				}
				else {
					sink.next(text.getBytes(StandardCharsets.UTF_8));
				}
			}
			catch (IOException ex) {
				sink.error(ex);
			}
		});
	}

	private static String next(Reader reader, CharBuffer buffer) throws IOException {
		buffer.clear();
		// A pipe delivers little at a time. Reading one char could split a surrogate pair
		int read = 0;
		while (read >= 0 && buffer.remaining() > 1) {
			read = reader.read(buffer);
		}
		String text = buffer.flip().toString();
		// UTF-32, and UTF-16 without a mark, decode without an error, but to NUL
		// characters
		if (text.indexOf(0) >= 0) {
			throw new CharacterCodingException();
		}
		return text;
	}

}
