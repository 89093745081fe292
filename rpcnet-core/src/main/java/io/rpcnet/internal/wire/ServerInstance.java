package io.rpcnet.internal.wire;

import java.util.UUID;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;

/**
 * Identifies one run of a listener, whichever address a client has connected to. A client
 * asks with an empty entry in SETUP, and gets a METADATA_PUSH with an entry of the same
 * type before its connection is confirmed.
 *
 * @param id a random value, which is no secret, because every client can ask for it
 */
public record ServerInstance(UUID id) {

	private static final String MIME_TYPE = "message/x.rpcnet.instance.v0";

	private static final int LENGTH = 2 * Long.BYTES;

	public static ServerInstance random() {
		return new ServerInstance(UUID.randomUUID());
	}

	/** Add the entry by which a client asks for the notice to the metadata of SETUP. */
	public static void writeRequest(ByteBuf setup) {
		MetadataEntry.writeHeader(setup, MIME_TYPE, 0);
	}

	public static boolean isRequested(ByteBuf setup) {
		return MetadataEntry.find(setup, MIME_TYPE) != null;
	}

	public ByteBuf encode() {
		return MetadataEntry.writeHeader(Unpooled.buffer(), MIME_TYPE, LENGTH)
			.writeLong(this.id.getMostSignificantBits())
			.writeLong(this.id.getLeastSignificantBits());
	}

	/** Read a notice, or return null if the metadata is not such a notice. */
	public static @Nullable ServerInstance decode(ByteBuf pushed) {
		ByteBuf content = MetadataEntry.find(pushed, MIME_TYPE);
		return (content != null && content.readableBytes() >= LENGTH)
				? new ServerInstance(new UUID(content.readLong(), content.readLong())) : null;
	}

}
