package io.rpcnet.internal.connection;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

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
 * that agrees answers with a SETUP of its own. From then on it is the client of the
 * connection, and the worker is the server.
 *
 * @param node the description of the worker, as members send it
 * @param directors the ids of the directors to which the worker is attached already
 */
public record Attachment(byte[] node, Set<String> directors) {

	/** The MIME type of the description. */
	public static final String MIME_TYPE = "message/x.rpcnet.attach.v0";

	private static final String CONFIRMATION = "message/x.rpcnet.attached.v0";

	/** Tells a worker that it has reached a director again. */
	public static final String KNOWN = "The worker is attached to this director already.";

	private static final String DIRECTORS = "message/x.rpcnet.attached-to.v0";

	/**
	 * Write this as composite metadata.
	 */
	ByteBuf encode() {
		ByteBuf out = MetadataEntry.writeHeader(Unpooled.buffer(), MIME_TYPE, this.node.length).writeBytes(this.node);
		byte[] ids = String.join("\n", this.directors).getBytes(StandardCharsets.UTF_8);
		return MetadataEntry.writeHeader(out, DIRECTORS, ids.length).writeBytes(ids);
	}

	/**
	 * Read the SETUP of a client.
	 * @return the request, or null if the frame is anything else
	 */
	static @Nullable Attachment read(ByteBuf frame) {
		ByteBuf metadata = metadata(frame);
		ByteBuf node = (metadata != null) ? MetadataEntry.find(metadata, MIME_TYPE) : null;
		if (metadata == null || node == null) {
			return null;
		}
		ByteBuf ids = MetadataEntry.find(metadata, DIRECTORS);
		return new Attachment(ByteBufUtil.getBytes(node), (ids != null)
				? ids.toString(StandardCharsets.UTF_8).lines().collect(Collectors.toUnmodifiableSet()) : Set.of());
	}

	private static @Nullable ByteBuf metadata(ByteBuf frame) {
		try {
			boolean setup = FrameHeaderCodec.frameType(frame) == FrameType.SETUP && FrameHeaderCodec.hasMetadata(frame)
					&& CallMetadata.COMPOSITE_MIME_TYPE.equals(SetupFrameCodec.metadataMimeType(frame));
			return setup ? SetupFrameCodec.metadata(frame) : null;
		}
		catch (RuntimeException ex) {
			// What reads the frame next says what is wrong with it
			return null;
		}
	}

	/**
	 * The answer of a director that agrees.
	 *
	 * @param director its id
	 * @param directors how many directors the cluster has
	 */
	public record Confirmation(String director, int directors) {

		ByteBuf encode() {
			byte[] text = (this.director + "\n" + this.directors).getBytes(StandardCharsets.UTF_8);
			return MetadataEntry.writeHeader(Unpooled.buffer(), CONFIRMATION, text.length).writeBytes(text);
		}

		/**
		 * Read the SETUP of a director.
		 * @return the answer, or null if the frame is anything else
		 */
		static @Nullable Confirmation read(ByteBuf frame) {
			ByteBuf metadata = metadata(frame);
			ByteBuf found = (metadata != null) ? MetadataEntry.find(metadata, CONFIRMATION) : null;
			List<String> lines = (found != null) ? found.toString(StandardCharsets.UTF_8).lines().toList() : List.of();
			return (lines.size() >= 2 && lines.get(1).matches("[1-9][0-9]{0,3}"))
					? new Confirmation(lines.get(0), Integer.parseInt(lines.get(1))) : null;
		}

	}

}
