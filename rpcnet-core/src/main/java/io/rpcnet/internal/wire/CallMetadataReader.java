package io.rpcnet.internal.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

import io.rsocket.metadata.WellKnownMimeType;
import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

/**
 * Reads the metadata of one request. Works on positions in a byte array, so that skipped
 * entries cost no allocation.
 */
final class CallMetadataReader {

	private static final byte[] CALL_MIME_TYPE = CallMetadata.CALL_MIME_TYPE.getBytes(StandardCharsets.US_ASCII);

	private static final int ITEM_HEADER_BYTES = 2;

	private static final int LONGEST_REQUEST_ID = 64;

	/** The trace version that W3C Trace Context forbids. */
	private static final int INVALID_TRACE_VERSION = 0xFF;

	private static final boolean[] PLAIN_LETTERS = new boolean[Byte.MAX_VALUE + 1];

	static {
		"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789._-".chars()
			.forEach((letter) -> PLAIN_LETTERS[letter] = true);
	}

	private final byte[] bytes;

	private final RouteNames known;

	private boolean routed;

	private String route = "";

	private int version;

	private @Nullable String requestId;

	private @Nullable String dataMimeType;

	private long remainingMillis = RouteMetadata.ANY_TIME;

	private @Nullable TraceParent trace;

	private @Nullable TraceParent zipkinTrace;

	private @Nullable String baggage;

	private Map<String, String> tags = Map.of();

	private Map<String, String> entries = Map.of();

	private @Nullable BearerToken token;

	private @Nullable String caller;

	private @Nullable String voucher;

	private boolean fromRegion;

	private boolean repeatable;

	private boolean oneWay;

	private boolean onlyToStart;

	private ArgumentForm arguments = ArgumentForm.UNKNOWN;

	private long signature;

	private String parameters = "";

	CallMetadataReader(byte[] bytes, RouteNames known) {
		this.bytes = bytes;
		this.known = known;
	}

	CallMetadata read(int start, int end) {
		int position = start;
		while (position < end) {
			position = entry(position, end);
		}
		String id = (this.requestId != null) ? this.requestId : CallMetadata.newRequestId();
		return new CallMetadata(this.route, this.version, id, this.dataMimeType, this.remainingMillis,
				(this.trace != null) ? this.trace : this.zipkinTrace, this.baggage, this.tags, this.entries, this.token,
				this.caller, this.voucher, this.fromRegion, this.repeatable, this.oneWay, this.onlyToStart,
				this.arguments, this.signature, this.parameters);
	}

	private int entry(int start, int end) {
		int id = this.bytes[start];
		int name = start + 1;
		int nameEnd = require(name, (id >= 0) ? id + 1 : 0, end);
		require(nameEnd, MetadataEntry.LENGTH_BYTES, end);
		int content = nameEnd + MetadataEntry.LENGTH_BYTES;
		int length = unsigned(nameEnd) << 16 | unsigned(nameEnd + 1) << 8 | unsigned(nameEnd + 2);
		int contentEnd = require(content, length, end);
		if (id < 0) {
			wellKnown(id & 0x7F, content, contentEnd);
		}
		else if (Arrays.equals(this.bytes, name, nameEnd, CALL_MIME_TYPE, 0, CALL_MIME_TYPE.length)) {
			callHeader(content, contentEnd);
		}
		else {
			named(text(name, nameEnd), content, contentEnd);
		}
		return contentEnd;
	}

	private void wellKnown(int id, int from, int to) {
		if (id == CallMetadata.ROUTING) {
			routing(from, to);
		}
		else if (id == CallMetadata.DATA_MIME_TYPE) {
			mimeType(from, to);
		}
		else if (id == CallMetadata.TRACING) {
			this.zipkinTrace = ZipkinTrace.read(this.bytes, from, to);
		}
		else if (id == CallMetadata.AUTHENTICATION) {
			this.token = BearerToken.read(this.bytes, from, to);
		}
		else {
			WellKnownMimeType type = WellKnownMimeType.fromIdentifier(id);
			if (type != WellKnownMimeType.UNKNOWN_RESERVED_MIME_TYPE) {
				applicationEntry(type.getString(), from, to);
			}
		}
	}

	private void named(String name, int from, int to) {
		WellKnownMimeType type = WellKnownMimeType.fromString(name);
		if (type != WellKnownMimeType.UNPARSEABLE_MIME_TYPE) {
			wellKnown(type.getIdentifier(), from, to);
		}
		else if (name.equals(CallMetadata.CALLER_MIME_TYPE)) {
			this.caller = text(from, to);
		}
		else if (name.equals(Voucher.MIME_TYPE)) {
			requireAtMost(Voucher.MAX_BYTES, name, to - from);
			this.voucher = text(from, to);
		}
		else if (name.equals(Baggage.MIME_TYPE)) {
			requireAtMost(Baggage.MAX_BYTES, name, to - from);
			this.baggage = text(from, to);
		}
		else {
			applicationEntry(name, from, to);
		}
	}

	private static void requireAtMost(int limit, String mimeType, int length) {
		if (length > limit) {
			throw new RpcException(RpcStatus.INVALID_ARGUMENT,
					"The entry %s is longer than %d bytes.".formatted(mimeType, limit));
		}
	}

	private void applicationEntry(String mimeType, int from, int to) {
		if (RpcContext.isReserved(mimeType)) {
			return;
		}
		if (this.entries.isEmpty()) {
			this.entries = new HashMap<>();
		}
		this.entries.put(mimeType, text(from, to));
	}

	private void routing(int from, int to) {
		int position = from;
		while (position < to) {
			int tag = position + 1;
			int tagEnd = require(tag, unsigned(position), to);
			if (!this.routed) {
				this.routed = true;
				this.route = this.known.get(this.bytes, tag, tagEnd);
			}
			else if (isVersion(tag, tagEnd)) {
				this.version = version(tag + CallMetadata.VERSION_TAG.length(), tagEnd);
			}
			else if (tagEnd - tag == 1 && this.bytes[tag] == CallMetadata.REPEATABLE_TAG) {
				this.repeatable = true;
			}
			else if (tagEnd - tag == ArgumentForm.TAG_BYTES && this.bytes[tag] == 'a' && this.bytes[tag + 1] == '=') {
				this.arguments = ArgumentForm.ofCode(this.bytes[tag + 2]);
			}
			else if (tagEnd - tag == 1 && this.bytes[tag] == ArgumentForm.ITEM_TAG
					&& this.arguments == ArgumentForm.NONE) {
				this.arguments = ArgumentForm.ITEM;
			}
			else if (tagEnd - tag == CallMetadata.SIGNATURE_TAG_BYTES && this.bytes[tag] == 's'
					&& this.bytes[tag + 1] == '=') {
				this.signature = signature(tag + CallMetadata.SIGNATURE_TAG.length(), tagEnd);
			}
			else if (isParameters(tag, tagEnd)) {
				this.parameters = this.known.get(this.bytes, tag + CallMetadata.PARAMETERS_TAG.length(), tagEnd);
			}
			position = tagEnd;
		}
	}

	// Any other text is an unknown tag, and is ignored
	private long signature(int from, int to) {
		long value = 0;
		for (int i = from; i < to; i++) {
			if (!HexFormat.isHexDigit(unsigned(i))) {
				return this.signature;
			}
			value = value << 4 | HexFormat.fromHexDigit(unsigned(i));
		}
		return value;
	}

	// Four characters for each name, which a director can pass on as they are
	private boolean isParameters(int from, int to) {
		return (to - from) % 4 == 2 && this.bytes[from] == 'p' && this.bytes[from + 1] == '=' && isPlain(from + 2, to);
	}

	private boolean isVersion(int from, int to) {
		return to - from >= 2 && this.bytes[from] == 'v' && this.bytes[from + 1] == '=';
	}

	private int version(int from, int to) {
		if (to - from == 1 && this.bytes[from] >= '1' && this.bytes[from] <= '9') {
			return this.bytes[from] - '0';
		}
		try {
			int version = Integer.parseInt(text(from, to));
			if (version >= 1) {
				return version;
			}
		}
		catch (NumberFormatException ex) {
			// Falls through to the exception below
		}
		throw new RpcException(RpcStatus.INVALID_ARGUMENT,
				"The routing tag 'v' is not a version: expected an integer of 1 or more.");
	}

	private void mimeType(int from, int to) {
		int id = (from < to) ? this.bytes[from] : 0;
		this.dataMimeType = (id < 0) ? WellKnownMimeType.fromIdentifier(id & 0x7F).getString()
				: text(from + 1, require(from + 1, id + 1, to));
	}

	private void callHeader(int from, int to) {
		int position = from;
		while (to - position >= ITEM_HEADER_BYTES) {
			int item = position + ITEM_HEADER_BYTES;
			int itemEnd = require(item, unsigned(position + 1), to);
			item(unsigned(position), item, itemEnd);
			position = itemEnd;
		}
	}

	private void item(int type, int from, int to) {
		if (type == CallMetadata.REMAINING_ITEM && to - from == Integer.BYTES) {
			this.remainingMillis = (long) unsigned(from) << 24 | unsigned(from + 1) << 16 | unsigned(from + 2) << 8
					| unsigned(from + 3);
		}
		else if (type == CallMetadata.REQUEST_ID_ITEM && isRequestId(from, to)) {
			this.requestId = new String(this.bytes, from, to - from, StandardCharsets.ISO_8859_1);
		}
		else if (type == CallMetadata.TRACE_ITEM && to - from == TraceParent.BYTES
				&& unsigned(from) != INVALID_TRACE_VERSION) {
			this.trace = trace(from + 1);
		}
		else if (type == CallMetadata.TAGS_ITEM) {
			this.tags = tags(text(from, to));
		}
		else if (type == CallMetadata.REGION_ITEM) {
			this.fromRegion = true;
		}

		else if (type == CallMetadata.ONE_WAY_ITEM) {
			this.oneWay = true;
		}
		else if (type == CallMetadata.ONLY_TO_START_ITEM) {
			this.onlyToStart = true;
		}
	}

	private static Map<String, String> tags(String text) {
		Map<String, String> tags = new HashMap<>();
		for (String tag : text.split(",")) {
			int name = tag.indexOf('=');
			if (name < 1) {
				throw new RpcException(RpcStatus.INVALID_ARGUMENT,
						"The tags in the call header are malformed: expected name=value,…");
			}
			tags.put(tag.substring(0, name), tag.substring(name + 1));
		}
		return tags;
	}

	private @Nullable TraceParent trace(int from) {
		TraceParent read = new TraceParent(ZipkinTrace.id(this.bytes, from),
				ZipkinTrace.id(this.bytes, from + Long.BYTES), ZipkinTrace.id(this.bytes, from + 2 * Long.BYTES),
				unsigned(from + 3 * Long.BYTES));
		return read.isValid() ? read : null;
	}

	private boolean isRequestId(int from, int to) {
		return from < to && to - from <= LONGEST_REQUEST_ID && isPlain(from, to);
	}

	private boolean isPlain(int from, int to) {
		for (int i = from; i < to; i++) {
			byte letter = this.bytes[i];
			if (letter < 0 || !PLAIN_LETTERS[letter]) {
				return false;
			}
		}
		return true;
	}

	private int unsigned(int position) {
		return this.bytes[position] & 0xFF;
	}

	private String text(int from, int to) {
		return new String(this.bytes, from, to - from, StandardCharsets.UTF_8);
	}

	private static int require(int from, int length, int end) {
		if (length > end - from) {
			throw new RpcException(RpcStatus.INVALID_ARGUMENT,
					"The request's composite metadata is truncated: an entry is longer than the remaining bytes.");
		}
		return from + length;
	}

}
