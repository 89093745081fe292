package io.rpcnet.sample.director.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.regex.Pattern;

import org.yaml.snakeyaml.reader.UnicodeReader;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * A file whose text is sent as UTF-8.
 *
 * @param path the file
 * @param encoding its encoding, unless it begins with the byte-order mark of UTF-8 or
 * UTF-16
 */
record TextFile(Path path, Charset encoding) {

	private static final int PIECE = 128 * 1024;

	/** In hexadecimal. The mark of UTF-32 begins like that of UTF-16. */
	private static final Pattern MARK = Pattern.compile("efbbbf|feff|fffe(?!0000)");

	private static final int LONGEST_MARK = 4;

	/**
	 * Read the text, a piece when one is requested, on a thread that may wait for the
	 * disk.
	 * @return pieces in UTF-8, or an {@link IllegalArgumentException} if the file has
	 * another encoding
	 */
	Flux<byte[]> pieces() {
		return Flux
			.using(() -> Files.newInputStream(this.path),
					(in) -> Mono.fromCallable(() -> decode(in)).flatMapMany(TextFile::pieces))
			.onErrorMap(CharacterCodingException.class, (ex) -> new IllegalArgumentException(
					"'%s' is not text in %s. Set its encoding, for example --encoding windows-1252, or save it as UTF-8"
						.formatted(this.path, this.encoding),
					ex))
			.subscribeOn(Schedulers.boundedElastic());
	}

	private Reader decode(InputStream file) throws IOException {
		byte[] start = file.readNBytes(LONGEST_MARK);
		InputStream in = new SequenceInputStream(new ByteArrayInputStream(start), file);
		return MARK.matcher(HexFormat.of().formatHex(start)).lookingAt() ? new UnicodeReader(in)
				: new InputStreamReader(in, this.encoding.newDecoder());
	}

	private static Flux<byte[]> pieces(Reader reader) {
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
