package io.rpcnet.benchmarks.http;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * An HTTP/1.1 connection that repeats one request. It is much cheaper than a general
 * client, which would take the processors from the server.
 */
final class HttpConnection implements AutoCloseable {

	private static final String ORDER = "{\"id\":4711,\"item\":\"green tea\",\"quantity\":3,\"express\":true}";

	private static final String LAST_CHUNK = "\r\n0\r\n\r\n";

	private static final int TIMEOUT_MILLIS = 30_000;

	private final Socket socket;

	private final byte[] request;

	private final byte[] response = new byte[4096];

	HttpConnection(int port, String path) throws IOException {
		String body = "{\"order\":" + ORDER + "}";
		this.request = ("POST %s HTTP/1.1\r\nHost: localhost\r\nAccept: application/json\r\n"
				+ "Content-Type: application/json\r\nContent-Length: %d\r\n\r\n%s")
			.formatted(path, body.length(), body)
			.getBytes(StandardCharsets.US_ASCII);
		this.socket = new Socket(InetAddress.getLoopbackAddress(), port);
		this.socket.setTcpNoDelay(true);
		this.socket.setSoTimeout(TIMEOUT_MILLIS);
	}

	/** Send the request, and check that the response echoes its order. */
	void call() throws IOException {
		this.socket.getOutputStream().write(this.request);
		int size = 0;
		String text;
		do {
			int count = this.socket.getInputStream().read(this.response, size, this.response.length - size);
			if (count <= 0) {
				throw new EOFException("The server has closed the connection, or its response is too long");
			}
			size += count;
			text = new String(this.response, 0, size, StandardCharsets.ISO_8859_1);
		}
		while (!text.endsWith("}") && !text.endsWith(LAST_CHUNK));
		if (!text.startsWith("HTTP/1.1 200") || !text.contains(ORDER)) {
			throw new IOException("Unexpected response: " + text);
		}
	}

	@Override
	public void close() throws IOException {
		this.socket.close();
	}

}
