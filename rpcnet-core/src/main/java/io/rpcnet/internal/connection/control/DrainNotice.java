package io.rpcnet.internal.connection.control;

import java.time.Duration;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.wire.MetadataEntry;

/**
 * The wire format of drain notices.
 * <p>
 * A notice is a METADATA_PUSH whose composite metadata has one entry: the time left in
 * milliseconds, an unsigned big-endian number of four bytes. A client asks for notices
 * with an entry of that type in the composite metadata of SETUP. Others get none, because
 * some RSocket implementations fail on the first METADATA_PUSH.
 * <p>
 * A notice for one connection has a second entry, without content. A client that does not
 * support this entry treats the notice as a drain, and connects again.
 */
public final class DrainNotice {

	static final String MIME_TYPE = "message/x.rpcnet.draining.v0";

	private static final String CONNECTION_MIME_TYPE = "message/x.rpcnet.connection.v0";

	private static final long MAX_MILLIS = 0xFFFF_FFFFL;

	private DrainNotice() {
	}

	static ByteBuf encode(Duration left) {
		return MetadataEntry.writeHeader(Unpooled.buffer(), MIME_TYPE, Integer.BYTES)
			.writeInt((int) Math.max(0, Math.min(left.toMillis(), MAX_MILLIS)));
	}

	/**
	 * Encode a notice that asks the client to replace this connection only.
	 */
	public static ByteBuf encodeExpiry() {
		return MetadataEntry.writeHeader(encode(Duration.ofMillis(MAX_MILLIS)), CONNECTION_MIME_TYPE, 0);
	}

	/**
	 * Encode the entry of SETUP by which a client asks for notices.
	 */
	public static ByteBuf encodeRequest() {
		return MetadataEntry.writeHeader(Unpooled.buffer(), MIME_TYPE, 0);
	}

	/**
	 * Return whether a client asks for notices, given the metadata of its SETUP.
	 */
	public static boolean isRequested(ByteBuf setup) {
		return MetadataEntry.find(setup, MIME_TYPE) != null;
	}

	/**
	 * Return how long the peer keeps the connection, or null if the pushed metadata is
	 * not a valid notice.
	 */
	public static @Nullable Duration decode(ByteBuf pushed) {
		ByteBuf content = MetadataEntry.find(pushed, MIME_TYPE);
		if (content == null || content.readableBytes() != Integer.BYTES) {
			return null;
		}
		return Duration.ofMillis(content.readUnsignedInt());
	}

	/**
	 * Return whether a notice is for this connection only, while the peer does not drain.
	 */
	public static boolean isExpiry(ByteBuf notice) {
		return MetadataEntry.find(notice, CONNECTION_MIME_TYPE) != null;
	}

}
