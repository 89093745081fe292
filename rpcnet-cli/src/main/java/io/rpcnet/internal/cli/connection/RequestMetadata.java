package io.rpcnet.internal.cli.connection;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;

import org.jspecify.annotations.Nullable;

/**
 * Writes composite metadata, and reads drain and readiness notices.
 *
 * @see "The page 'Wire protocol' of the guide"
 */
public final class RequestMetadata {

	private static final int BEARER = 0x81;

	private static final int REMAINING_TIME = 1;

	private static final int REQUEST_ID = 2;

	private static final int NODE_TAGS = 4;

	/** As many hashes of parameter names fit into a routing tag. */
	private static final int MAX_NAMES = 63;

	private static final String ROUTING = "message/x.rsocket.routing.v0";

	private static final String DRAINING = "message/x.rpcnet.draining.v0";

	private static final String READINESS = "message/x.rpcnet.readiness.v0";

	private static final String REPLACEMENT = "message/x.rpcnet.connection.v0";

	private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

	private RequestMetadata() {
	}

	/**
	 * Return the metadata of SETUP.
	 * @param token the caller of all requests, or null
	 */
	public static byte[] ofConnection(@Nullable String token) {
		RequestMetadata metadata = new RequestMetadata();
		metadata.add(DRAINING, Frame.NOTHING);
		metadata.add(READINESS, Frame.NOTHING);
		if (token != null) {
			byte[] text = token.getBytes(StandardCharsets.UTF_8);
			metadata.add("message/x.rsocket.authentication.v0",
					ByteBuffer.allocate(1 + text.length).put((byte) BEARER).put(text).array());
		}
		return metadata.bytes.toByteArray();
	}

	/**
	 * Return the metadata of a request without options.
	 * @param version the version of the contract, or 0 for the newest
	 * @param timeout how long the caller waits, or null for no limit
	 * @param idempotent whether a director may send the request to several nodes
	 */
	public static byte[] ofRequest(String route, int version, @Nullable Duration timeout, boolean idempotent) {
		return ofRequest(route, version, timeout, idempotent, List.of(), CallOptions.NONE);
	}

	/**
	 * Return the metadata of a request.
	 * @param version the version of the contract, or 0 for the newest
	 * @param timeout how long the caller waits, or null for no limit
	 * @param idempotent whether a director may send the request to several nodes
	 * @param parameters the names of the parameters, which the called node compares with
	 * its own
	 */
	public static byte[] ofRequest(String route, int version, @Nullable Duration timeout, boolean idempotent,
			List<String> parameters, CallOptions options) {
		RequestMetadata metadata = new RequestMetadata();
		ByteArrayOutputStream tags = new ByteArrayOutputStream();
		write(tags, route, "method name");
		if (version > 0) {
			write(tags, "v=" + version, "version");
		}
		if (idempotent) {
			write(tags, "r", "tag");
		}
		// The arguments have the form that the catalog describes
		write(tags, "a=d", "tag");
		if (!parameters.isEmpty()) {
			write(tags, "p=" + hashes(parameters), "tag");
		}
		metadata.add(ROUTING, tags.toByteArray());
		byte[] header = callHeader(timeout, options);
		if (header.length > 0) {
			metadata.add("message/x.rpcnet.call.v0", header);
		}
		for (Map.Entry<String, String> entry : options.entries().entrySet()) {
			metadata.add(entry.getKey(), entry.getValue().getBytes(StandardCharsets.UTF_8));
		}
		return metadata.bytes.toByteArray();
	}

	private static String hashes(List<String> names) {
		ByteArrayOutputStream hashes = new ByteArrayOutputStream();
		names.stream().limit(MAX_NAMES).forEach((name) -> {
			CRC32 checksum = new CRC32();
			checksum.update(name.getBytes(StandardCharsets.UTF_8));
			hashes.write(ByteBuffer.allocate(Integer.BYTES).putInt((int) checksum.getValue()).array(), 1, 3);
		});
		return Base64.getUrlEncoder().encodeToString(hashes.toByteArray());
	}

	private static byte[] callHeader(@Nullable Duration timeout, CallOptions options) {
		ByteArrayOutputStream header = new ByteArrayOutputStream();
		if (timeout != null) {
			header.write(REMAINING_TIME);
			header.write(Integer.BYTES);
			header.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt((int) timeout.toMillis()).array());
		}
		if (options.requestId() != null) {
			header.write(REQUEST_ID);
			write(header, options.requestId(), "request id");
		}
		if (options.identity() != null) {
			header.write(NODE_TAGS);
			write(header, "identity=" + options.identity(), "identity of the node");
		}
		return header.toByteArray();
	}

	/** Write a string after its length of one byte. */
	private static void write(ByteArrayOutputStream out, String value, String description) {
		byte[] text = value.getBytes(StandardCharsets.UTF_8);
		if (text.length > 0xFF) {
			throw new CallFailedException("INVALID_ARGUMENT", "The %s is longer than 255 bytes.".formatted(description),
					"");
		}
		out.write(text.length);
		out.writeBytes(text);
	}

	/**
	 * Return the route in the result of {@link #ofRequest}.
	 */
	static String route(byte[] metadata) {
		int start = 1 + ROUTING.length() + 3;
		return new String(metadata, start + 1, metadata[start] & 0xFF, StandardCharsets.UTF_8);
	}

	/**
	 * Return whether the metadata of a METADATA_PUSH frame announces a drain, rather than
	 * the replacement of the connection.
	 */
	static boolean isDrainNotice(byte[] metadata) {
		Map<String, Integer> types = firstBytes(metadata);
		return types.containsKey(DRAINING) && !types.containsKey(REPLACEMENT);
	}

	/**
	 * Return the state in the metadata of a METADATA_PUSH frame, or -1 if it has none.
	 */
	static int readiness(byte[] metadata) {
		int state = firstBytes(metadata).getOrDefault(READINESS, -1);
		return (state <= Connection.REFUSING) ? state : Connection.NOT_READY;
	}

	/** Return the first byte of each entry by its type, or -1 for an empty entry. */
	private static Map<String, Integer> firstBytes(byte[] metadata) {
		Map<String, Integer> types = new HashMap<>();
		ByteBuffer entries = ByteBuffer.wrap(metadata);
		int start = 0;
		while (start < metadata.length) {
			// A negative byte is the id of a well-known type, which has no name
			int nameLength = Math.max(0, metadata[start] + 1);
			int content = start + 1 + nameLength + 3;
			if (content > metadata.length) {
				return Map.of();
			}
			String type = new String(metadata, start + 1, nameLength, StandardCharsets.US_ASCII);
			start = content + (entries.getInt(content - Integer.BYTES) & 0xFFFFFF);
			types.put(type, (content < Math.min(start, metadata.length)) ? metadata[content] & 0xFF : -1);
		}
		return types;
	}

	private void add(String type, byte[] content) {
		byte[] name = type.getBytes(StandardCharsets.US_ASCII);
		this.bytes.write(name.length - 1);
		this.bytes.writeBytes(name);
		this.bytes.write(content.length >> 16);
		this.bytes.write(content.length >> 8);
		this.bytes.write(content.length);
		this.bytes.writeBytes(content);
	}

}
