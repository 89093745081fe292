package io.rpcnet.internal.cli.connection;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.List;

/**
 * Sends and receives frames on a socket, each behind its length of three bytes. One
 * thread may read while others write.
 */
final class Wire implements Closeable {

	private final Socket socket;

	private final DataInputStream in;

	private final DataOutputStream out;

	Wire(Socket socket) throws IOException {
		this.socket = socket;
		this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
		this.out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), 16 * 1024));
	}

	/**
	 * Send frames that belong together.
	 */
	synchronized void send(List<Frame> frames) throws IOException {
		for (Frame frame : frames) {
			int length = Frame.HEADER + frame.body().length;
			this.out.writeByte(length >> 16);
			this.out.writeShort(length);
			this.out.writeInt(frame.stream());
			this.out.writeShort(frame.type() << 10 | frame.flags());
			this.out.write(frame.body());
		}
		this.out.flush();
	}

	/**
	 * Wait for the next frame, which takes 16 MB at most.
	 * @throws IOException if the connection ends, or the peer sends anything else
	 */
	Frame receive() throws IOException {
		int length = this.in.readUnsignedByte() << 16 | this.in.readUnsignedShort();
		if (length < Frame.HEADER) {
			throw new IOException("The node sent a truncated frame");
		}
		int stream = this.in.readInt();
		int typeAndFlags = this.in.readUnsignedShort();
		// Grows with what arrives, not with what is announced
		byte[] body = this.in.readNBytes(length - Frame.HEADER);
		if (body.length < length - Frame.HEADER) {
			throw new IOException("The connection ended in the middle of a frame");
		}
		return new Frame(stream, typeAndFlags >> 10, typeAndFlags & 0x3FF, body);
	}

	@Override
	public void close() throws IOException {
		this.socket.close();
	}

}
