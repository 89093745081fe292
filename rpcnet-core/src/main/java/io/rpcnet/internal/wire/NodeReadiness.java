package io.rpcnet.internal.wire;

import java.nio.charset.StandardCharsets;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;

/**
 * How ready a server is for calls, in the order in which callers prefer it. A server is
 * ready until it sends a notice: a METADATA_PUSH with one entry, whose first byte is the
 * rank. A client asks for notices with an empty entry of the same type in SETUP.
 */
public enum NodeReadiness {

	/** The server gets its full share of calls. */
	READY(0),

	/**
	 * The application has not been ready yet, or no worker of a director has. The server
	 * also gets the calls that ready servers have rejected.
	 * <p>
	 * It has the rank of {@link #NOT_READY}, and a second byte tells them apart.
	 */
	STARTING(1),

	/** The application is not ready, or no worker of a director is ready. */
	NOT_READY(1),

	/** The server is a director without a worker that accepts calls. */
	NO_WORKER(2),

	/**
	 * The application is not ready, and must get no calls. The reason may follow the
	 * rank, in UTF-8.
	 */
	REFUSING(3);

	private static final String MIME_TYPE = "message/x.rpcnet.readiness.v0";

	/**
	 * The second byte of a notice of {@link #STARTING}.
	 */
	private static final int STARTING_MARK = 1;

	private static final int MAX_REASON_BYTES = 512;

	private final int rank;

	NodeReadiness(int rank) {
		this.rank = rank;
	}

	/** Return the rank. Servers of the lowest rank share the calls. */
	public int rank() {
		return this.rank;
	}

	/** Return whether callers prefer this state to another. */
	public boolean isBetterThan(NodeReadiness other) {
		return this.rank < other.rank;
	}

	/** Add the entry by which a client asks for notices to the metadata of SETUP. */
	public static void writeRequest(ByteBuf setup) {
		MetadataEntry.writeHeader(setup, MIME_TYPE, 0);
	}

	public static boolean isRequested(ByteBuf setup) {
		return MetadataEntry.find(setup, MIME_TYPE) != null;
	}

	/**
	 * Create a notice.
	 * @param reason why the application is not ready, which only {@link #REFUSING} sends
	 */
	public ByteBuf encode(String reason) {
		byte[] more = (this == STARTING) ? new byte[] { STARTING_MARK }
				: ((this == REFUSING) ? reason : "").getBytes(StandardCharsets.UTF_8);
		int length = Math.min(more.length, MAX_REASON_BYTES);
		return MetadataEntry.writeHeader(Unpooled.buffer(), MIME_TYPE, 1 + length)
			.writeByte(this.rank)
			.writeBytes(more, 0, length);
	}

	/** Read the reason from a notice of {@link #REFUSING}. Empty if it has none. */
	public static String decodeReason(ByteBuf pushed) {
		ByteBuf content = MetadataEntry.find(pushed, MIME_TYPE);
		return (content != null && content.readableBytes() > 1) ? content.toString(content.readerIndex() + 1,
				Math.min(content.readableBytes() - 1, MAX_REASON_BYTES), StandardCharsets.UTF_8) : "";
	}

	/**
	 * Read a notice. A state of a later version counts as {@link #NOT_READY}.
	 * @return the state, or null if the metadata is not such a notice
	 */
	public static @Nullable NodeReadiness decode(ByteBuf pushed) {
		ByteBuf content = MetadataEntry.find(pushed, MIME_TYPE);
		if (content == null || !content.isReadable()) {
			return null;
		}
		return switch (content.readUnsignedByte()) {
			case 0 -> READY;
			case 1 -> (content.isReadable() && content.readByte() == STARTING_MARK) ? STARTING : NOT_READY;
			case 2 -> NO_WORKER;
			case 3 -> REFUSING;
			default -> NOT_READY;
		};
	}

}
