package io.rpcnet.internal.cli.connection;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.json.JsonReader;

/**
 * A frame of RSocket.
 *
 * @param stream the id of the call, 0 for the connection
 * @param type the type, such as {@link #PAYLOAD}
 * @param flags the flags, such as {@link #COMPLETE}
 * @param body what follows the header
 * @see "RSocket Protocol, version 1.0, Framing"
 */
public record Frame(int stream, int type, int flags, byte[] body) {

	public static final int SETUP = 0x01;

	public static final int KEEPALIVE = 0x03;

	public static final int REQUEST_RESPONSE = 0x04;

	public static final int REQUEST_STREAM = 0x06;

	public static final int REQUEST_CHANNEL = 0x07;

	public static final int REQUEST_N = 0x08;

	public static final int CANCEL = 0x09;

	public static final int PAYLOAD = 0x0A;

	public static final int ERROR = 0x0B;

	public static final int METADATA_PUSH = 0x0C;

	public static final int METADATA = 0x100;

	/** Of a KEEPALIVE frame: the other side has to send it back. */
	public static final int RESPOND = 0x80;

	/** Of a payload: it continues in the next frame. */
	public static final int FOLLOWS = 0x80;

	public static final int COMPLETE = 0x40;

	public static final int NEXT = 0x20;

	public static final byte[] NOTHING = {};

	public static final int HEADER = 6;

	/** Larger payloads are sent in several frames. */
	private static final int MAX_PART = 64 * 1024;

	/**
	 * Create the first frame of a connection.
	 * @param keepalive the interval of KEEPALIVE frames, in milliseconds
	 * @param lifetime how long each side may be unresponsive, in milliseconds
	 * @param metadata composite metadata
	 */
	public static Frame setup(int keepalive, int lifetime, byte[] metadata) {
		byte[] metadataType = "message/x.rsocket.composite-metadata.v0".getBytes(StandardCharsets.US_ASCII);
		byte[] dataType = "application/json".getBytes(StandardCharsets.US_ASCII);
		ByteBuffer body = ByteBuffer.allocate(17 + metadataType.length + dataType.length + metadata.length);
		body.putInt(0x0001_0000).putInt(keepalive).putInt(lifetime);
		body.put((byte) metadataType.length).put(metadataType).put((byte) dataType.length).put(dataType);
		put(body, metadata);
		return new Frame(0, SETUP, METADATA, body.array());
	}

	/**
	 * Create a frame that the other side sends back.
	 */
	static Frame keepalive() {
		return new Frame(0, KEEPALIVE, RESPOND, new byte[Long.BYTES]);
	}

	/**
	 * Create the frames that begin a call.
	 * @param credit how many items the server may send, or 0 if the type has one response
	 * @param data the payload, or null if there is none
	 */
	public static List<Frame> request(int stream, int type, int credit, byte[] metadata, byte[] data) {
		int part = Math.min(data.length, MAX_PART);
		ByteBuffer body = ByteBuffer.allocate(((credit > 0) ? 4 : 0) + 3 + metadata.length + part);
		if (credit > 0) {
			body.putInt(credit);
		}
		put(body, metadata);
		body.put(data, 0, part);
		List<Frame> frames = new ArrayList<>();
		frames.add(new Frame(stream, type, METADATA | ((part < data.length) ? FOLLOWS : 0), body.array()));
		addParts(frames, stream, data, part);
		return frames;
	}

	/**
	 * Create the frames of an item that follows a request.
	 */
	public static List<Frame> item(int stream, byte[] data) {
		List<Frame> frames = new ArrayList<>();
		if (data.length == 0) {
			frames.add(new Frame(stream, PAYLOAD, NEXT, data));
		}
		addParts(frames, stream, data, 0);
		return frames;
	}

	private static void addParts(List<Frame> frames, int stream, byte[] data, int from) {
		for (int start = from; start < data.length; start += MAX_PART) {
			int end = Math.min(data.length, start + MAX_PART);
			frames.add(new Frame(stream, PAYLOAD, NEXT | ((end < data.length) ? FOLLOWS : 0),
					Arrays.copyOfRange(data, start, end)));
		}
	}

	public static Frame requestN(int stream, int items) {
		return new Frame(stream, REQUEST_N, 0, ByteBuffer.allocate(4).putInt(items).array());
	}

	private static void put(ByteBuffer body, byte[] metadata) {
		body.put((byte) (metadata.length >> 16)).putShort((short) metadata.length).put(metadata);
	}

	public boolean has(int flag) {
		return (this.flags & flag) != 0;
	}

	/**
	 * Return the number at the beginning: an error code, or how many items are requested.
	 */
	public int number() throws IOException {
		if (this.body.length < 4) {
			throw new IOException("The node sent a truncated frame");
		}
		return ByteBuffer.wrap(this.body).getInt();
	}

	/**
	 * Return the data of a payload without its metadata.
	 */
	public byte[] data() throws IOException {
		if (!has(METADATA)) {
			return this.body;
		}
		int start = (this.body.length < 3) ? Integer.MAX_VALUE
				: 3 + ((this.body[0] & 0xFF) << 16 | (this.body[1] & 0xFF) << 8 | (this.body[2] & 0xFF));
		if (start > this.body.length) {
			throw new IOException("The node sent a truncated frame");
		}
		return Arrays.copyOfRange(this.body, start, this.body.length);
	}

	/**
	 * Return the JSON of an error.
	 */
	public Json error() throws IOException {
		int code = number();
		String text = new String(this.body, 4, this.body.length - 4, StandardCharsets.UTF_8);
		try {
			Json error = JsonReader.read(text);
			if (!error.text("status").isEmpty()) {
				return error;
			}
		}
		catch (JsonReader.JsonException ex) {
			// Other servers send a message
		}
		return Json.EMPTY.with("status", status(code)).with("message", text);
	}

	/** As typed clients read the codes of RSocket itself. */
	private static String status(int code) {
		return switch (code) {
			case 0x202 -> "UNAVAILABLE";
			case 0x203 -> "CANCELLED";
			case 0x204 -> "INVALID_ARGUMENT";
			default -> "INTERNAL";
		};
	}

}
