package io.rpcnet.internal.wire;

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

	/** The application is not ready, and must get no calls. */
	REFUSING(3);

	private static final String MIME_TYPE = "message/x.rpcnet.readiness.v0";

	/**
	 * The second byte of a notice of {@link #STARTING}.
	 */
	private static final int STARTING_MARK = 1;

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

	public ByteBuf encode() {
		boolean starting = this == STARTING;
		ByteBuf notice = MetadataEntry.writeHeader(Unpooled.buffer(), MIME_TYPE, starting ? 2 : 1).writeByte(this.rank);
		return starting ? notice.writeByte(STARTING_MARK) : notice;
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
