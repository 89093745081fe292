package io.rpcnet.internal.wire;

import java.nio.charset.StandardCharsets;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * Writes and finds entries of composite metadata by the name of their MIME type.
 *
 * @see "RSocket extensions: Composite Metadata"
 */
public final class MetadataEntry {

	/** The size of the field that holds the length of an entry's content. */
	static final int LENGTH_BYTES = 3;

	private static final int MAX_SEARCHED = 64 * 1024;

	private MetadataEntry() {
	}

	/**
	 * Write the header of an entry. Its content follows.
	 * @param out the buffer to write to
	 * @param mimeType the MIME type, 1 to 128 ASCII characters
	 * @param length the length of the content in bytes
	 * @return the buffer
	 */
	public static ByteBuf writeHeader(ByteBuf out, String mimeType, int length) {
		return writeMimeType(out, mimeType).writeMedium(length);
	}

	static ByteBuf writeMimeType(ByteBuf out, String mimeType) {
		// A name from the network may have characters that are two in Java
		// and one byte here
		byte[] name = mimeType.getBytes(StandardCharsets.US_ASCII);
		return out.writeByte(name.length - 1).writeBytes(name);
	}

	/**
	 * Find the first entry of a MIME type.
	 * @param metadata the composite metadata, whose reader index does not move
	 * @param mimeType the MIME type, of ASCII characters
	 * @return the content, a slice of the metadata; null if there is no such entry, if
	 * the metadata is malformed before it, or if the metadata is longer than 64 KB
	 */
	public static @Nullable ByteBuf find(ByteBuf metadata, String mimeType) {
		if (metadata.readableBytes() > MAX_SEARCHED) {
			return null;
		}
		ByteBuf in = metadata.slice();
		while (in.isReadable()) {
			int id = in.readByte();
			int name = (id >= 0) ? id + 1 : 0;
			if (in.readableBytes() < name + LENGTH_BYTES) {
				return null;
			}
			boolean found = name == mimeType.length()
					&& in.toString(in.readerIndex(), name, StandardCharsets.US_ASCII).equals(mimeType);
			int length = in.skipBytes(name).readUnsignedMedium();
			if (in.readableBytes() < length) {
				return null;
			}
			if (found) {
				return in.readSlice(length);
			}
			in.skipBytes(length);
		}
		return null;
	}

}
