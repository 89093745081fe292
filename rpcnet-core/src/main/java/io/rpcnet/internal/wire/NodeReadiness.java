package io.rpcnet.internal.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;

/**
 * How ready a server is for calls, in the order in which callers prefer it. A server is
 * ready until it sends a notice: a METADATA_PUSH with one entry, whose byte is the
 * ordinal. A client asks for notices with an empty entry of the same type in SETUP.
 */
public enum NodeReadiness {

	/** The server gets its full share of calls. */
	READY,

	/** The application is not ready, or no worker of a director is ready. */
	NOT_READY,

	/** The server is a director without a worker that accepts calls. */
	NO_WORKER,

	/** The application is not ready, and must get no calls. */
	REFUSING;

	private static final String MIME_TYPE = "message/x.rpcnet.readiness.v0";

	/** Return whether callers prefer this state to another. */
	public boolean isBetterThan(NodeReadiness other) {
		return compareTo(other) < 0;
	}

	/** Add the entry by which a client asks for notices to the metadata of SETUP. */
	public static void writeRequest(ByteBuf setup) {
		MetadataEntry.writeHeader(setup, MIME_TYPE, 0);
	}

	public static boolean isRequested(ByteBuf setup) {
		return MetadataEntry.find(setup, MIME_TYPE) != null;
	}

	public ByteBuf encode() {
		return MetadataEntry.writeHeader(Unpooled.buffer(), MIME_TYPE, 1).writeByte(ordinal());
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
		int state = content.readUnsignedByte();
		return (state <= REFUSING.ordinal()) ? values()[state] : NOT_READY;
	}

}
