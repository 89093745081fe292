package io.rpcnet.internal.http;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

import static io.rpcnet.Timeouts.SOON;

/**
 * A call over HTTP/1.1 to the loopback address, whose body a test sends byte by byte.
 */
final class RawRequest implements AutoCloseable {

	static final String CHUNKED = "Transfer-Encoding: chunked";

	private final Socket socket;

	RawRequest(int port, String path, String... headers) throws IOException {
		this.socket = new Socket(InetAddress.getLoopbackAddress(), port);
		this.socket.setSoTimeout((int) SOON.toMillis());
		send("POST /rpc/%s HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n%s\r\n\r\n".formatted(path,
				String.join("\r\n", headers)));
	}

	static String length(long bytes) {
		return "Content-Length: " + bytes;
	}

	RawRequest send(String text) throws IOException {
		this.socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
		return this;
	}

	/** Send more of the body, unless the server has responded. */
	void sendUntilResponse(String text) throws IOException {
		try {
			if (!hasResponse()) {
				send(text);
			}
		}
		catch (SocketException ex) {
			// The server may have responded and closed the connection since the check
		}
	}

	RawRequest sendChunk(String text) throws IOException {
		return send(Integer.toHexString(text.length()) + "\r\n" + text + "\r\n");
	}

	void shutdownOutput() throws IOException {
		this.socket.shutdownOutput();
	}

	/** Close the connection with a TCP reset. */
	void reset() throws IOException {
		this.socket.setSoLinger(true, 0);
		close();
	}

	boolean hasResponse() throws IOException {
		return this.socket.getInputStream().available() > 0;
	}

	/** Read no more than the status of the response. */
	int status() throws IOException {
		return Integer.parseInt(readLine().split(" ")[1]);
	}

	/** Return whether the server has closed the connection, without reading from it. */
	boolean isDisconnected() {
		try {
			send(" ");
			return false;
		}
		catch (IOException ex) {
			return true;
		}
	}

	/** Read a response. Its body is empty unless it declares its length. */
	Response response() throws IOException {
		int status = status();
		Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		for (String line = readLine(); !line.isEmpty(); line = readLine()) {
			String[] header = line.split(": ", 2);
			headers.put(header[0], header[1]);
		}
		byte[] body = this.socket.getInputStream()
			.readNBytes(Integer.parseInt(headers.getOrDefault("Content-Length", "0")));
		return new Response(status, headers, new String(body, StandardCharsets.UTF_8));
	}

	private String readLine() throws IOException {
		InputStream input = this.socket.getInputStream();
		StringBuilder line = new StringBuilder();
		for (int next = input.read(); next != '\n'; next = input.read()) {
			if (next < 0) {
				throw new EOFException("The server has closed the connection");
			}
			line.append((char) next);
		}
		return line.toString().strip();
	}

	/** Wait until the server closes the connection, and return what it sends before. */
	String rest() throws IOException {
		ByteArrayOutputStream rest = new ByteArrayOutputStream();
		try {
			this.socket.getInputStream().transferTo(rest);
		}
		catch (SocketException ex) {
			// Closing a connection with unread data resets it
		}
		return rest.toString(StandardCharsets.UTF_8);
	}

	@Override
	public void close() throws IOException {
		this.socket.close();
	}

	record Response(int status, Map<String, String> headers, String body) {

	}

}
