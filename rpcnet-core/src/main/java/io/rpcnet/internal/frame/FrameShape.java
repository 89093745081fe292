package io.rpcnet.internal.frame;

import io.netty.buffer.ByteBuf;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameLengthCodec;
import io.rsocket.frame.FrameType;
import org.jspecify.annotations.Nullable;

/**
 * Checks and reads the parts of a frame. rsocket-java throws an exception for each
 * malformed frame, and logs it with its stack trace.
 *
 * @see "RSocket protocol 1.0, Framing Format"
 */
final class FrameShape {

	static final int HEADER = FrameHeaderCodec.size();

	static final int TYPE_SHIFT = 10;

	static final int METADATA_LENGTH_BYTES = 3;

	/**
	 * What rsocket-java adds to the body when it compares a frame with its longest
	 * length.
	 */
	static final int OVERHEAD = FrameLengthCodec.FRAME_LENGTH_SIZE + HEADER;

	/**
	 * Type and flags of a request-response call in one frame, without the metadata flag.
	 */
	static final int REQUEST_RESPONSE = FrameType.REQUEST_RESPONSE.getEncodedType() << TYPE_SHIFT;

	/** Type and flags of its response in one frame, without the metadata flag. */
	static final int RESPONSE = FrameType.PAYLOAD.getEncodedType() << TYPE_SHIFT | FrameHeaderCodec.FLAGS_N
			| FrameHeaderCodec.FLAGS_C;

	/** Type and flags of a stream's item in one frame, without metadata. */
	static final int ITEM = FrameType.PAYLOAD.getEncodedType() << TYPE_SHIFT | FrameHeaderCodec.FLAGS_N;

	private static final int SETUP_NUMBERS = 3 * Integer.BYTES;

	private static final @Nullable FrameType[] TYPES = types();

	private FrameShape() {
	}

	private static @Nullable FrameType[] types() {
		@Nullable FrameType[] types = new FrameType[1 << (Short.SIZE - TYPE_SHIFT)];
		for (FrameType type : FrameType.values()) {
			// COMPLETE and NEXT are only used inside rsocket-java, never sent
			if (type != FrameType.RESERVED && type != FrameType.EXT && type.getEncodedType() < types.length) {
				types[type.getEncodedType()] = type;
			}
		}
		return types;
	}

	/**
	 * Return the type of a frame, or null if it is unknown.
	 * @param typeAndFlags the two bytes after the stream id
	 */
	static @Nullable FrameType type(int typeAndFlags) {
		return TYPES[typeAndFlags >> TYPE_SHIFT];
	}

	/**
	 * Return whether a frame contains everything that its type and flags require.
	 */
	static boolean isWhole(ByteBuf frame, FrameType type, int flags) {
		int start = frame.readerIndex();
		int fixed = HEADER + fixedBytes(type);
		if (frame.readableBytes() < fixed || frame.getInt(start) < 0) {
			return false;
		}
		return switch (type) {
			case SETUP -> setupBodyLength(frame, flags) >= 0;
			case REQUEST_RESPONSE, REQUEST_FNF, REQUEST_STREAM, REQUEST_CHANNEL -> holdsMetadata(frame, fixed, flags);
			case PAYLOAD -> (flags & (FrameHeaderCodec.FLAGS_N | FrameHeaderCodec.FLAGS_C)) != 0
					&& holdsMetadata(frame, fixed, flags);
			default -> true;
		};
	}

	/**
	 * Return whether a frame requests zero items or fewer, though its type must request
	 * some.
	 * @param frame a complete frame
	 */
	static boolean asksForNothing(ByteBuf frame, FrameType type) {
		return (type.hasInitialRequestN() || type == FrameType.REQUEST_N)
				&& frame.getInt(frame.readerIndex() + HEADER) <= 0;
	}

	private static boolean holdsMetadata(ByteBuf frame, int fixed, int flags) {
		int rest = frame.readableBytes() - fixed - METADATA_LENGTH_BYTES;
		return (flags & FrameHeaderCodec.FLAGS_M) == 0
				|| rest >= 0 && frame.getUnsignedMedium(frame.readerIndex() + fixed) <= rest;
	}

	/**
	 * Return whether a frame is a payload or a fragment of one.
	 */
	static boolean isPartOfPayload(FrameType type, int flags) {
		return type.isRequestType() || (type == FrameType.PAYLOAD && (flags & FrameHeaderCodec.FLAGS_N) != 0);
	}

	/**
	 * Return whether a frame is the last of its payload.
	 */
	static boolean isLastFragment(FrameType type, int flags) {
		// rsocket-java takes a fragment that completes its stream as the last one
		return (flags & FrameHeaderCodec.FLAGS_F) == 0
				|| type == FrameType.PAYLOAD && (flags & FrameHeaderCodec.FLAGS_C) != 0;
	}

	static boolean hasMetadata(int flags) {
		return (flags & FrameHeaderCodec.FLAGS_M) != 0;
	}

	/**
	 * Return where metadata and data begin, counted from the start of the frame. Metadata
	 * comes first.
	 */
	static int bodyPosition(FrameType type, int flags) {
		return HEADER + (type.hasInitialRequestN() ? Integer.BYTES : 0)
				+ (hasMetadata(flags) ? METADATA_LENGTH_BYTES : 0);
	}

	/**
	 * Return the length of the metadata that a frame announces, 0 for none.
	 */
	static int metadataLength(ByteBuf frame, FrameType type, int flags) {
		int body = bodyPosition(type, flags);
		boolean present = hasMetadata(flags) && frame.readableBytes() >= body;
		return present ? frame.getUnsignedMedium(frame.readerIndex() + body - METADATA_LENGTH_BYTES) : 0;
	}

	private static int fixedBytes(FrameType type) {
		return switch (type) {
			case SETUP -> SETUP_NUMBERS;
			case KEEPALIVE -> Long.BYTES;
			case REQUEST_STREAM, REQUEST_CHANNEL, REQUEST_N, ERROR -> Integer.BYTES;
			default -> 0;
		};
	}

	/**
	 * Return the bytes of metadata and data in SETUP, or -1 if it is incomplete. They
	 * come after a resume token, if there is one, and two MIME types.
	 */
	static int setupBodyLength(ByteBuf frame, int flags) {
		ByteBuf in = frame.slice().skipBytes(HEADER + SETUP_NUMBERS);
		boolean token = (flags & FrameHeaderCodec.FLAGS_F) != 0;
		if (token && !(in.readableBytes() >= Short.BYTES && skip(in, in.readUnsignedShort()))) {
			return -1;
		}
		boolean mimeTypes = in.isReadable() && skip(in, in.readUnsignedByte()) && in.isReadable()
				&& skip(in, in.readUnsignedByte());
		int length = in.readableBytes() - (hasMetadata(flags) ? METADATA_LENGTH_BYTES : 0);
		return (mimeTypes && holdsMetadata(in, 0, flags)) ? length : -1;
	}

	private static boolean skip(ByteBuf in, int length) {
		boolean there = in.readableBytes() >= length;
		in.skipBytes(there ? length : 0);
		return there;
	}

}
