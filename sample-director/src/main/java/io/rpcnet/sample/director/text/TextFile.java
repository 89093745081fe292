package io.rpcnet.sample.director.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/**
 * A file whose text is read as UTF-8, whatever it was saved in: its byte-order mark
 * tells, or else the encoding that was asked for. What is UTF-8 already stays as it is,
 * byte by byte.
 */
final class TextFile {

	private static final int PIECE = 128 * 1024;

	private static final byte[] NOTHING = {};

	// UTF-32 first: its mark begins with that of UTF-16
	private static final List<Charset> MARKED = List.of(Charset.forName("UTF-32LE"), Charset.forName("UTF-32BE"),
			StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE);

	private final Path path;

	private final Charset encoding;

	private @Nullable CharsetDecoder decoder;

	private byte[] undecoded = NOTHING;

	private long beyondAscii;

	private long unreadable;

	private volatile Size size = new Size(0, 0);

	private volatile @Nullable String doubt;

	TextFile(Path path, Charset encoding) {
		this.path = path;
		this.encoding = encoding;
	}

	/**
	 * Read the text, a piece when one is asked for, on a thread that may wait for the
	 * disk.
	 * @return pieces in UTF-8; a character that is not ASCII may be cut
	 */
	Flux<byte[]> pieces() {
		return Flux.<byte[], InputStream>generate(() -> Files.newInputStream(this.path), (in, sink) -> {
			try {
				byte[] piece = next(in);
				if (piece.length > 0) {
					sink.next(piece);
				}
				else {
					sink.complete();
				}
			}
			catch (IOException ex) {
				sink.error(ex);
			}
			return in;
		}, this::close).subscribeOn(Schedulers.boundedElastic());
	}

	private byte[] next(InputStream in) throws IOException {
		byte[] piece = read(in);
		if (piece.length + this.undecoded.length == 0) {
			return NOTHING;
		}
		if (this.decoder == null) {
			this.decoder = decoder(piece);
		}
		Charset charset = this.decoder.charset();
		boolean isUtf8 = charset.equals(StandardCharsets.UTF_8);
		String text = decode(this.decoder, isUtf8 ? beyondAscii(piece) : piece, piece.length < PIECE);
		byte[] utf8 = isUtf8 ? piece : text.getBytes(StandardCharsets.UTF_8);
		this.size = new Size(this.size.file() + piece.length, this.size.text() + utf8.length);
		this.doubt = isDoubtful(text) ? charset.name() : null;
		return utf8;
	}

	// readNBytes(PIECE) would read 8 KB at a time, and copy it again
	private static byte[] read(InputStream in) throws IOException {
		byte[] piece = new byte[PIECE];
		int length = in.readNBytes(piece, 0, PIECE);
		return (length < PIECE) ? Arrays.copyOf(piece, length) : piece;
	}

	// What is UTF-8 already is only decoded to see whether it is. ASCII tells nothing
	// about that, but ends a broken character
	private static byte[] beyondAscii(byte[] utf8) {
		byte[] left = new byte[utf8.length];
		int length = 0;
		byte before = -1;
		for (byte unit : utf8) {
			if (unit <= 0 || before < 0) {
				left[length++] = unit;
			}
			before = unit;
		}
		return Arrays.copyOf(left, length);
	}

	private CharsetDecoder decoder(byte[] start) {
		return MARKED.stream()
			.filter((charset) -> startsWith(start, "\ufeff".getBytes(charset)))
			.findFirst()
			.orElse(this.encoding)
			.newDecoder()
			.onMalformedInput(CodingErrorAction.REPLACE)
			.onUnmappableCharacter(CodingErrorAction.REPLACE);
	}

	private static boolean startsWith(byte[] bytes, byte[] start) {
		return Arrays.equals(Arrays.copyOf(bytes, start.length), start);
	}

	private String decode(CharsetDecoder decoder, byte[] piece, boolean isLast) {
		ByteBuffer in = ByteBuffer.allocate(this.undecoded.length + piece.length).put(this.undecoded).put(piece).flip();
		CharBuffer out = CharBuffer.allocate((int) Math.ceil(in.remaining() * (double) decoder.maxCharsPerByte()));
		decoder.decode(in, out, isLast);
		if (isLast) {
			decoder.flush(out);
		}
		this.undecoded = Arrays.copyOfRange(in.array(), in.position(), in.limit());
		return out.flip().toString();
	}

	private boolean isDoubtful(String text) {
		for (int i = 0; i < text.length(); i++) {
			char c = text.charAt(i);
			if (c == 0 || c > 0x7F) {
				this.beyondAscii++;
				// Text in UTF-16 without a mark is valid UTF-8, but full of zeros
				this.unreadable += (c == 0 || c == '\ufffd') ? 1 : 0;
			}
		}
		return 2 * this.unreadable > this.beyondAscii && 1000 * this.unreadable > this.size.file();
	}

	/**
	 * Return the encoding that the text was read in when that is probably wrong, because
	 * much was unreadable. Single broken places are no reason.
	 */
	@Nullable String doubt() {
		return this.doubt;
	}

	/**
	 * Return the progress in bytes of the file, whose text may have more or fewer of them
	 * in UTF-8.
	 */
	Progress inBytesOfFile(Progress progress) {
		Size size = this.size;
		return (size.file() == size.text()) ? progress : size.inBytesOfFile(progress);
	}

	private void close(InputStream in) {
		try {
			in.close();
		}
		catch (IOException ex) {
			// It was only read from.
		}
	}

	/** How many bytes were read, and how many they are in UTF-8. */
	private record Size(long file, long text) {

		// Sums are converted, not shares, so that shares add up to the whole; by name, so
		// that the same are rounded up each time
		private Progress inBytesOfFile(Progress progress) {
			Map<String, Share> workers = new TreeMap<>();
			long text = 0;
			long file = 0;
			for (Map.Entry<String, Share> worker : new TreeMap<>(progress.workers()).entrySet()) {
				text += worker.getValue().bytes();
				long next = Math.round((double) text * this.file / this.text);
				workers.put(worker.getKey(), new Share(worker.getValue().chunks(), next - file));
				file = next;
			}
			return new Progress(progress.chunks(), file, progress.inFlight(), progress.retries(), workers,
					progress.result());
		}

	}

}
