package io.rpcnet.internal.wire;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.rsocket.metadata.WellKnownMimeType;
import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcException;

/**
 * The metadata of a request, sent as RSocket composite metadata.
 *
 * @param route the route, {@code Contract.method}; empty if the request has none
 * @param version the contract's version, or 0 for the newest
 * @param requestId the id that both sides log
 * @param dataMimeType the format of this request's payloads, or null for the connection's
 * @param remainingMillis the time until the deadline when the request was sent, or
 * {@link RouteMetadata#ANY_TIME} for no deadline
 * @param trace the caller's span, or null if there is none
 * @param baggage the {@link Baggage} entry, or null if there is none
 * @param tags the tags that the called node must have, for nodes that pass the call on
 * @param entries the application's own entries, text by MIME type
 * @param token the token of this request, or null for the connection's
 * @param caller the names of the caller's certificate, one on each line, if a director
 * has forwarded the call; null otherwise
 * @param voucher the encoded {@link Voucher} that a director has sent instead of a token,
 * or null
 * @param fromRegion whether the call comes from a director of another region, and so must
 * not be sent to a third one
 * @param repeatable whether the call may be sent to several nodes, although one may have
 * executed it
 * @param oneWay whether a request-response is answered when its handler starts
 * @param onlyToStart whether the remaining time of a one-way call does not limit a
 * handler that has started
 * @param arguments how the request carries its arguments
 * @param signature the hash of the caller's interface, or 0 for none
 * @param parameters the hashes of the caller's parameter names, or an empty string
 * @see RouteMetadata
 * @see "RSocket extensions: Composite Metadata, Routing, Per-Stream Data MIME Types"
 */
public record CallMetadata(String route, int version, String requestId, @Nullable String dataMimeType,
		long remainingMillis, @Nullable TraceParent trace, @Nullable String baggage, Map<String, String> tags,
		Map<String, String> entries, @Nullable BearerToken token, @Nullable String caller, @Nullable String voucher,
		boolean fromRegion, boolean repeatable, boolean oneWay, boolean onlyToStart, ArgumentForm arguments,
		long signature, String parameters) {

	/**
	 * The MIME type of composite metadata, the only supported type.
	 */
	public static final String COMPOSITE_MIME_TYPE = WellKnownMimeType.MESSAGE_RSOCKET_COMPOSITE_METADATA.getString();

	/**
	 * The MIME type of the call header.
	 */
	public static final String CALL_MIME_TYPE = "message/x.rpcnet.call.v0";

	/**
	 * The MIME type of the names of a forwarded caller. The first one identifies it.
	 */
	public static final String CALLER_MIME_TYPE = "message/x.rpcnet.caller.v0";

	static final int ROUTING = WellKnownMimeType.MESSAGE_RSOCKET_ROUTING.getIdentifier();

	static final int TRACING = WellKnownMimeType.MESSAGE_RSOCKET_TRACING_ZIPKIN.getIdentifier();

	static final int AUTHENTICATION = WellKnownMimeType.MESSAGE_RSOCKET_AUTHENTICATION.getIdentifier();

	static final int DATA_MIME_TYPE = WellKnownMimeType.MESSAGE_RSOCKET_MIMETYPE.getIdentifier();

	/** The bit of an entry's first byte that marks the id of a well-known type. */
	static final int WELL_KNOWN = 0x80;

	static final String VERSION_TAG = "v=";

	static final String SIGNATURE_TAG = "s=";

	/** The name of the tag, and 16 hexadecimal digits. */
	static final int SIGNATURE_TAG_BYTES = 18;

	static final String PARAMETERS_TAG = "p=";

	static final char REPEATABLE_TAG = 'r';

	static final int REMAINING_ITEM = 1;

	static final int REQUEST_ID_ITEM = 2;

	static final int TRACE_ITEM = 3;

	static final int TAGS_ITEM = 4;

	// 5 and 6 are reserved
	static final int REGION_ITEM = 7;

	static final int ONE_WAY_ITEM = 8;

	static final int ONLY_TO_START_ITEM = 9;

	/**
	 * Create a random request id.
	 * @return 16 hexadecimal digits
	 */
	public static String newRequestId() {
		return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
	}

	/**
	 * Read the route of a request, and nothing else if it comes first.
	 * @param metadata the composite metadata, which is not released
	 * @return the route
	 * @throws RuntimeException if the metadata is malformed
	 */
	public static String decodeRoute(ByteBuf metadata) {
		int start = metadata.readerIndex();
		if (metadata.isReadable() && metadata.getUnsignedByte(start) == (WELL_KNOWN | ROUTING)) {
			// Id of the type, length of the entry, length of the route
			int position = start + 1 + MetadataEntry.LENGTH_BYTES + 1;
			return metadata.toString(position, metadata.getUnsignedByte(position - 1), StandardCharsets.UTF_8);
		}
		return decode(metadata).route();
	}

	/**
	 * Read the metadata of a request. Skips unknown entries of RSocket and of this
	 * library. Creates a request id if there is none or it is malformed.
	 * @param metadata the composite metadata; its reader index moves to the end, and it
	 * is not released
	 * @return the metadata
	 * @throws RpcException with INVALID_ARGUMENT if the metadata is malformed
	 */
	public static CallMetadata decode(ByteBuf metadata) {
		return decode(metadata, RouteNames.NONE);
	}

	/**
	 * Read the metadata of a request as {@link #decode(ByteBuf)} does, without creating
	 * strings for a known route.
	 * @param metadata the composite metadata; its reader index moves to the end, and it
	 * is not released
	 * @param known the names of known routes
	 * @return the metadata
	 * @throws RpcException with INVALID_ARGUMENT if the metadata is malformed
	 */
	public static CallMetadata decode(ByteBuf metadata, RouteNames known) {
		int length = metadata.readableBytes();
		boolean inPlace = metadata.hasArray();
		byte[] bytes = inPlace ? metadata.array() : ByteBufUtil.getBytes(metadata);
		int start = inPlace ? metadata.arrayOffset() + metadata.readerIndex() : 0;
		metadata.skipBytes(length);
		return new CallMetadataReader(bytes, known).read(start, start + length);
	}

	/** Return the time until the deadline when the request was sent, or null for none. */
	public @Nullable Duration remaining() {
		return (this.remainingMillis != RouteMetadata.ANY_TIME) ? Duration.ofMillis(this.remainingMillis) : null;
	}

}
