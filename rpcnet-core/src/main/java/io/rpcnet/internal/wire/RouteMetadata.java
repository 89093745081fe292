package io.rpcnet.internal.wire;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Collectors;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.rsocket.frame.FrameLengthCodec;
import io.rsocket.metadata.WellKnownMimeType;
import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

/**
 * Writes the metadata of requests to one route. Encodes their common part only once.
 * Thread-safe.
 *
 * @see CallMetadata
 */
public final class RouteMetadata {

	/**
	 * The remaining time of a call without a deadline.
	 */
	public static final long ANY_TIME = -1;

	/**
	 * The maximum length of a route in UTF-8, which RSocket's routing metadata sets.
	 */
	public static final int MAX_ROUTE_BYTES = 255;

	private static final int ITEM_HEADER_BYTES = 2;

	private static final int MAX_ITEM_BYTES = 255;

	private static final byte[] NO_TAGS = {};

	private static final int REMAINING_BYTES = ITEM_HEADER_BYTES + Integer.BYTES;

	private static final int TRACE_BYTES = ITEM_HEADER_BYTES + TraceParent.BYTES;

	private static final long LONGEST_MILLIS = 0xFFFF_FFFFL;

	private final String route;

	private final int version;

	private final @Nullable String dataMimeType;

	private final boolean repeatable;

	private final long signature;

	private final String parameters;

	/** The common part: everything before the length of the call header. */
	private final byte[] prefix;

	/**
	 * Encode the common part of all requests to a route.
	 * @param route the route, at most 255 bytes in UTF-8
	 * @param version the contract's version, or 0 to name none
	 * @param dataMimeType the format of the payloads, or null for the connection's
	 */
	public RouteMetadata(String route, int version, @Nullable String dataMimeType) {
		this(route, version, dataMimeType, false, ArgumentForm.UNKNOWN, 0, "");
	}

	/**
	 * Encode the common part of all requests to a route.
	 * @param route the route, at most 255 bytes in UTF-8
	 * @param version the contract's version, or 0 to name none
	 * @param dataMimeType the format of the payloads, or null for the connection's
	 * @param repeatable whether a director may send the requests to several nodes
	 * @param arguments how the requests carry their arguments
	 * @param signature the hash of the caller's interface, or 0 for none
	 * @param parameters the hashes of the caller's parameter names, or an empty string
	 */
	public RouteMetadata(String route, int version, @Nullable String dataMimeType, boolean repeatable,
			ArgumentForm arguments, long signature, String parameters) {
		this.route = route;
		this.version = version;
		this.dataMimeType = dataMimeType;
		this.repeatable = repeatable;
		this.signature = signature;
		this.parameters = parameters;
		ByteBuf out = Unpooled.buffer();
		byte[] name = route.getBytes(StandardCharsets.UTF_8);
		byte[] tag = (CallMetadata.VERSION_TAG + version).getBytes(StandardCharsets.US_ASCII);
		String names = parameters.isEmpty() ? "" : CallMetadata.PARAMETERS_TAG + parameters;
		int length = 1 + name.length + ((version > 0) ? 1 + tag.length : 0) + (repeatable ? 2 : 0)
				+ ((arguments != ArgumentForm.UNKNOWN) ? arguments.tagsLength() : 0)
				+ ((signature != 0) ? 1 + CallMetadata.SIGNATURE_TAG_BYTES : 0)
				+ (names.isEmpty() ? 0 : 1 + names.length());
		out.writeByte(CallMetadata.WELL_KNOWN | CallMetadata.ROUTING).writeMedium(length);
		out.writeByte(name.length).writeBytes(name);
		if (version > 0) {
			out.writeByte(tag.length).writeBytes(tag);
		}
		if (repeatable) {
			out.writeByte(1).writeByte(CallMetadata.REPEATABLE_TAG);
		}
		if (arguments != ArgumentForm.UNKNOWN) {
			arguments.writeTags(out);
		}
		if (signature != 0) {
			out.writeByte(CallMetadata.SIGNATURE_TAG_BYTES);
			out.writeCharSequence(CallMetadata.SIGNATURE_TAG + HexFormat.of().toHexDigits(signature),
					StandardCharsets.US_ASCII);
		}
		if (!names.isEmpty()) {
			out.writeByte(names.length()).writeCharSequence(names, StandardCharsets.US_ASCII);
		}
		if (dataMimeType != null) {
			writeDataMimeType(out, dataMimeType);
		}
		MetadataEntry.writeMimeType(out, CallMetadata.CALL_MIME_TYPE);
		this.prefix = ByteBufUtil.getBytes(out);
	}

	/** Return the metadata of requests to the same route that have another form. */
	public RouteMetadata with(ArgumentForm arguments) {
		return new RouteMetadata(this.route, this.version, this.dataMimeType, this.repeatable, arguments,
				this.signature, this.parameters);
	}

	private static void writeDataMimeType(ByteBuf out, String mimeType) {
		out.writeByte(CallMetadata.WELL_KNOWN | CallMetadata.DATA_MIME_TYPE);
		WellKnownMimeType known = WellKnownMimeType.fromString(mimeType);
		if (known != WellKnownMimeType.UNPARSEABLE_MIME_TYPE) {
			out.writeMedium(1).writeByte(CallMetadata.WELL_KNOWN | known.getIdentifier());
		}
		else {
			out.writeMedium(1 + mimeType.length());
			MetadataEntry.writeMimeType(out, mimeType);
		}
	}

	/**
	 * Write the metadata of one request.
	 * @param requestId the id that both sides log, at most 64 ASCII characters
	 * @param remaining the time until the deadline in milliseconds, or {@link #ANY_TIME}
	 * @param entries the application's own entries, text by MIME type
	 * @return an unpooled heap buffer, owned by the caller
	 */
	public ByteBuf encode(String requestId, long remaining, Map<String, String> entries) {
		return encode(requestId, remaining, null, Map.of(), entries, null, Destination.THIS_REGION);
	}

	/**
	 * Write the metadata of one request with everything that it may contain.
	 * @param requestId the id that both sides log, at most 64 ASCII characters
	 * @param remaining the time until the deadline in milliseconds, or {@link #ANY_TIME}
	 * @param trace the caller's span, or null for none
	 * @param tags the tags that the called node must have, for directors
	 * @param entries the application's own entries, text by MIME type
	 * @param token the token of this request, or null for the connection's
	 * @param destination whether the request goes to a director of another region
	 * @return an unpooled heap buffer, owned by the caller
	 */
	public ByteBuf encode(String requestId, long remaining, @Nullable TraceParent trace, Map<String, String> tags,
			Map<String, String> entries, @Nullable BearerToken token, Destination destination) {
		byte[] required = tags.isEmpty() ? NO_TAGS : tags(tags);
		int header = ITEM_HEADER_BYTES + requestId.length() + ((remaining != ANY_TIME) ? REMAINING_BYTES : 0)
				+ ((trace != null) ? TRACE_BYTES : 0)
				+ ((required.length > 0) ? ITEM_HEADER_BYTES + required.length : 0) + destination.items.length;
		int more = (entries.isEmpty() && token == null) ? 0 : length(entries, token);
		ByteBuf out = FrameAllocator.INSTANCE
			.heapBuffer(this.prefix.length + MetadataEntry.LENGTH_BYTES + header + more);
		out.writeBytes(this.prefix).writeMedium(header);
		if (remaining != ANY_TIME) {
			out.writeByte(CallMetadata.REMAINING_ITEM).writeByte(Integer.BYTES);
			out.writeInt((int) Math.min(remaining, LONGEST_MILLIS));
		}
		out.writeByte(CallMetadata.REQUEST_ID_ITEM).writeByte(requestId.length());
		out.writeCharSequence(requestId, StandardCharsets.US_ASCII);
		if (trace != null) {
			out.writeByte(CallMetadata.TRACE_ITEM).writeByte(TraceParent.BYTES);
			trace.write(out);
		}
		if (required.length > 0) {
			out.writeByte(CallMetadata.TAGS_ITEM).writeByte(required.length).writeBytes(required);
		}
		if (destination != Destination.THIS_REGION) {
			out.writeBytes(destination.items);
		}
		if (!entries.isEmpty()) {
			entries.forEach((mimeType, text) -> writeEntry(out, mimeType, text));
		}
		if (token != null) {
			token.writeTo(out);
		}
		return out;
	}

	/** Return about how many bytes the entries and the token need. */
	private static int length(Map<String, String> entries, @Nullable BearerToken token) {
		int length = (token != null) ? token.writtenLength() : 0;
		if (!entries.isEmpty()) {
			for (Map.Entry<String, String> entry : entries.entrySet()) {
				length += 1 + entry.getKey().length() + MetadataEntry.LENGTH_BYTES + entry.getValue().length();
			}
		}
		return length;
	}

	private static byte[] tags(Map<String, String> tags) {
		byte[] text = tags.entrySet()
			.stream()
			.map((tag) -> tag.getKey() + "=" + tag.getValue())
			.collect(Collectors.joining(","))
			.getBytes(StandardCharsets.UTF_8);
		if (text.length > MAX_ITEM_BYTES) {
			throw new RpcException(RpcStatus.INVALID_ARGUMENT,
					"The tags of the call are longer than %d bytes.".formatted(MAX_ITEM_BYTES));
		}
		return text;
	}

	private static void writeEntry(ByteBuf out, String mimeType, String text) {
		byte[] content = text.getBytes(StandardCharsets.UTF_8);
		if (content.length > FrameLengthCodec.FRAME_LENGTH_MASK) {
			throw new RpcException(RpcStatus.INVALID_ARGUMENT, "The metadata entry '%s' is longer than %d bytes."
				.formatted(mimeType, FrameLengthCodec.FRAME_LENGTH_MASK));
		}
		MetadataEntry.writeHeader(out, mimeType, content.length).writeBytes(content);
	}

	/**
	 * Where a request goes, and how its receiver must treat it.
	 */
	public enum Destination {

		/** To a node of the caller's region. */
		THIS_REGION(new byte[0]),

		/** The same, as a one-way call that is answered when its handler starts. */
		THIS_REGION_ONE_WAY(new byte[] { CallMetadata.ONE_WAY_ITEM, 0 }),

		/** The same, with a timeout that limits only the start of the handler. */
		THIS_REGION_ONLY_TO_START(new byte[] { CallMetadata.ONE_WAY_ITEM, 0, CallMetadata.ONLY_TO_START_ITEM, 0 }),

		/** To a director of another region. */
		OTHER_REGION(new byte[] { CallMetadata.REGION_ITEM, 0 }),

		/** The same, as a one-way call. */
		OTHER_REGION_ONE_WAY(new byte[] { CallMetadata.REGION_ITEM, 0, CallMetadata.ONE_WAY_ITEM, 0 });

		private final byte[] items;

		Destination(byte[] items) {
			this.items = items;
		}

	}

}
