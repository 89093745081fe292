package io.rpcnet.internal.connection.control;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.frame.SetupFrameCodec;
import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.MetadataEntry;

/**
 * What a worker sends in SETUP to be called over the connection that it opens. A director
 * that agrees responds with a SETUP of its own. From then on it is the client of the
 * connection, and the worker is the server.
 *
 * @param node the description of the worker, as members send it
 * @param directors the ids of the directors to which the worker is attached already
 * @param replacing the ids of the directors whose connection still works and is to be
 * replaced
 */
public record Attachment(byte[] node, Set<String> directors, Set<String> replacing) {

	/** The MIME type of the description. */
	public static final String MIME_TYPE = "message/x.rpcnet.attach.v0";

	private static final String CONFIRMATION = "message/x.rpcnet.attached.v0";

	/** Tells a worker that it has reached a director again. */
	public static final String KNOWN = "The worker is attached to this director already.";

	private static final String DIRECTORS = "message/x.rpcnet.attached-to.v0";

	private static final String WORKERS = "message/x.rpcnet.attached-workers.v0";

	private static final String ISSUER = "message/x.rpcnet.issuer.v0";

	private static final String REPLACING = "message/x.rpcnet.replacing.v0";

	/** The most directors that a worker reads from a confirmation. */
	private static final int MAX_DIRECTORS = 256;

	/**
	 * Write this as composite metadata.
	 */
	public ByteBuf encode() {
		ByteBuf out = writeLines(encodeDescription(this.node), DIRECTORS, this.directors);
		return writeLines(out, REPLACING, this.replacing);
	}

	/** Write the entry with a description, which is also the notice of a change. */
	public static ByteBuf encodeDescription(byte[] node) {
		return MetadataEntry.writeHeader(Unpooled.buffer(), MIME_TYPE, node.length).writeBytes(node);
	}

	/** Return the description in composite metadata, or null if there is none. */
	public static byte @Nullable [] readDescription(ByteBuf metadata) {
		ByteBuf node = MetadataEntry.find(metadata, MIME_TYPE);
		return (node != null) ? ByteBufUtil.getBytes(node) : null;
	}

	private static ByteBuf writeLines(ByteBuf out, String mimeType, Collection<String> lines) {
		byte[] text = String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
		return MetadataEntry.writeHeader(out, mimeType, text.length).writeBytes(text);
	}

	private static List<String> readLines(ByteBuf metadata, String mimeType) {
		ByteBuf text = MetadataEntry.find(metadata, mimeType);
		return (text != null) ? text.toString(StandardCharsets.UTF_8).lines().limit(2 + MAX_DIRECTORS).toList()
				: List.of();
	}

	/**
	 * Read the SETUP of a client.
	 * @return the request, or null if the frame is anything else
	 */
	public static @Nullable Attachment read(ByteBuf frame) {
		ByteBuf metadata = metadata(frame);
		byte[] node = (metadata != null) ? readDescription(metadata) : null;
		if (metadata == null || node == null) {
			return null;
		}
		return new Attachment(node, Set.copyOf(readLines(metadata, DIRECTORS)),
				Set.copyOf(readLines(metadata, REPLACING)));
	}

	private static @Nullable ByteBuf metadata(ByteBuf frame) {
		try {
			boolean setup = FrameHeaderCodec.frameType(frame) == FrameType.SETUP && FrameHeaderCodec.hasMetadata(frame)
					&& CallMetadata.COMPOSITE_MIME_TYPE.equals(SetupFrameCodec.metadataMimeType(frame));
			return setup ? SetupFrameCodec.metadata(frame) : null;
		}
		catch (RuntimeException ex) {
			// What reads the frame next reports what is wrong with it
			return null;
		}
	}

	/**
	 * The response of a director that agrees. It is sent again as a notice when the
	 * directors change. Typed clients get it through {@link DirectorNotices}.
	 *
	 * @param director its id
	 * @param directors how many directors the cluster has
	 * @param ids their ids, including its own
	 * @param workers how many workers are attached to the director; sent only to clients
	 * @param attaches whether workers may attach to it; sent only to clients
	 * @param hasIssuer whether it verifies the tokens of users for its workers; sent only
	 * to workers
	 */
	public record Confirmation(String director, int directors, Set<String> ids, int workers, boolean attaches,
			boolean hasIssuer) {

		public Confirmation(String director, int directors, Set<String> ids) {
			this(director, directors, ids, 0, false, false);
		}

		/**
		 * Create the confirmation of a director.
		 * @param director its id
		 * @param others the ids of the directors that take calls
		 * @return the confirmation, whose ids include the director's own
		 */
		public static Confirmation of(String director, Set<String> others) {
			Set<String> ids = Stream.concat(Stream.of(director), others.stream())
				.distinct()
				.limit(MAX_DIRECTORS)
				.collect(Collectors.toUnmodifiableSet());
			return new Confirmation(director, ids.size(), ids);
		}

		/** Return this confirmation with the number of attached workers. */
		public Confirmation withWorkers(int workers) {
			return new Confirmation(this.director, this.directors, this.ids, workers, true, this.hasIssuer);
		}

		public Confirmation withIssuer(boolean hasIssuer) {
			return new Confirmation(this.director, this.directors, this.ids, this.workers, this.attaches, hasIssuer);
		}

		public ByteBuf encode() {
			ByteBuf out = writeLines(Unpooled.buffer(), CONFIRMATION,
					Stream.concat(Stream.of(this.director, String.valueOf(this.directors)), this.ids.stream())
						.toList());
			if (this.hasIssuer) {
				writeLines(out, ISSUER, List.of());
			}
			return this.attaches ? writeLines(out, WORKERS, List.of(String.valueOf(this.workers))) : out;
		}

		/**
		 * Read the SETUP of a director.
		 * @return the confirmation, or null if the frame is anything else
		 */
		public static @Nullable Confirmation read(ByteBuf frame) {
			ByteBuf metadata = metadata(frame);
			return (metadata != null) ? decode(metadata) : null;
		}

		/** Return the confirmation in composite metadata, or null if there is none. */
		public static @Nullable Confirmation decode(ByteBuf metadata) {
			List<String> lines = readLines(metadata, CONFIRMATION);
			if (lines.size() < 2 || !lines.get(1).matches("[1-9][0-9]{0,3}")) {
				return null;
			}
			Confirmation read = new Confirmation(lines.get(0), Integer.parseInt(lines.get(1)),
					Set.copyOf(lines.subList(2, lines.size())))
				.withIssuer(MetadataEntry.find(metadata, ISSUER) != null);
			List<String> workers = readLines(metadata, WORKERS);
			return (!workers.isEmpty() && workers.get(0).matches("[0-9]{1,9}"))
					? read.withWorkers(Integer.parseInt(workers.get(0))) : read;
		}

	}

}
