package io.rpcnet.internal.cli.connection;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

/**
 * A connection to a node, for any number of calls at a time.
 */
public final class Connection implements AutoCloseable {

	/** The {@link #readiness()} of a node that is ready. */
	public static final int READY = 0;

	/** The {@link #readiness()} of a node that must get no calls. */
	public static final int REFUSING = 3;

	static final int NOT_READY = 1;

	/** As typed clients accept. */
	private static final int MAX_PAYLOAD = 64 * 1024 * 1024;

	private static final int KEEPALIVE = 5_000;

	private static final int LIFETIME = 15_000;

	private final Address address;

	private final @Nullable Tls tls;

	private final Trace trace;

	private final Wire wire;

	private final Map<Integer, Call> calls = new ConcurrentHashMap<>();

	private int lastStream = -1;

	private volatile long lastFrame;

	private volatile boolean draining;

	private volatile int readiness = READY;

	private volatile @Nullable CallFailedException end;

	private Connection(Address address, @Nullable Tls tls, Trace trace, Wire wire) {
		this.address = address;
		this.tls = tls;
		this.trace = trace;
		this.wire = wire;
	}

	/**
	 * Connect to a node.
	 * @param tls secures the connection, or null for plain text
	 * @param token the caller's token, or null
	 * @param timeout how long connecting may take
	 */
	public static Connection open(Address address, @Nullable Tls tls, @Nullable String token, Duration timeout,
			Trace trace) {
		long start = System.nanoTime();
		Socket socket = new Socket();
		try {
			int millis = (int) timeout.toMillis();
			socket.connect(new InetSocketAddress(address.host(), address.port()), millis);
			socket.setTcpNoDelay(true);
			socket.setSoTimeout(millis);
			Socket usable = (tls != null) ? tls.secure(socket, address) : socket;
			usable.setSoTimeout(0);
			trace.connected(address, usable, tls, start);
			Connection connection = new Connection(address, tls, trace, new Wire(usable));
			connection.wire.send(
					List.of(Frame.setup(KEEPALIVE, LIFETIME, RequestMetadata.ofConnection(token)), Frame.keepalive()));
			start("rpcnet-read", connection::read);
			start("rpcnet-keepalive", connection::keepAlive);
			return connection;
		}
		catch (IOException ex) {
			close(socket);
			throw ConnectionProblem.explain(address, ex, tls);
		}
	}

	private static void close(Closeable closed) {
		try {
			closed.close();
		}
		catch (IOException ex) {
			// It is of no use any more
		}
	}

	private static void start(String name, Runnable task) {
		Thread thread = new Thread(task, name);
		thread.setDaemon(true);
		thread.start();
	}

	public Address address() {
		return this.address;
	}

	Trace trace() {
		return this.trace;
	}

	/**
	 * Return whether the node has sent a drain notice. A node that is already draining
	 * sends the notice before its first response.
	 */
	public boolean isDraining() {
		return this.draining;
	}

	/**
	 * Return the state of the node's last readiness notice, which also precedes its first
	 * response. Callers prefer nodes with a lower one.
	 */
	public int readiness() {
		return this.readiness;
	}

	/**
	 * Return whether the node has sent anything yet.
	 */
	public boolean isAnswered() {
		return this.lastFrame != 0;
	}

	/**
	 * Begin a call.
	 * @param type the type of the first frame
	 * @param credit how many items the node may send, 0 if the type has one response
	 * @return the id of the stream
	 */
	public int call(int type, int credit, byte[] metadata, byte[] data, Receiver receiver) {
		int stream;
		// Streams have to begin in the order of their ids
		synchronized (this) {
			this.lastStream += 2;
			stream = this.lastStream;
			this.calls.put(stream, new Call(receiver));
			send(Frame.request(stream, type, credit, metadata, data));
		}
		CallFailedException ended = this.end;
		if (ended != null) {
			end(stream, ended);
		}
		return stream;
	}

	public void send(List<Frame> frames) {
		try {
			this.wire.send(frames);
		}
		catch (IOException ex) {
			// The reader finds out, with the reason that the node may have sent
		}
	}

	/**
	 * Stop a call whose response is no longer needed.
	 */
	public void cancel(int stream) {
		if (this.calls.remove(stream) != null) {
			send(List.of(new Frame(stream, Frame.CANCEL, 0, Frame.NOTHING)));
		}
	}

	private void read() {
		try {
			while (true) {
				Frame frame = this.wire.receive();
				this.lastFrame = System.nanoTime() | 1;
				take(frame);
			}
		}
		catch (IOException ex) {
			fail(isAnswered() ? ConnectionProblem.lost(this.address)
					: ConnectionProblem.explain(this.address, ex, this.tls));
		}
		catch (CallFailedException ex) {
			fail(ex);
		}
		catch (OutOfMemoryError ex) {
			fail(new CallFailedException("RESOURCE_EXHAUSTED", "The responses do not fit in memory.",
					"Increase the heap size, for example to 4 GB with JAVA_TOOL_OPTIONS=-Xmx4g."));
		}
	}

	private void take(Frame frame) throws IOException {
		if (frame.stream() == 0) {
			if (frame.type() == Frame.ERROR) {
				throw CallFailedException.of(frame.error());
			}
			if (frame.type() == Frame.METADATA_PUSH) {
				takeNotice(frame.body());
			}
			if (frame.type() == Frame.KEEPALIVE && frame.has(Frame.RESPOND)) {
				send(List.of(new Frame(0, Frame.KEEPALIVE, 0, frame.body())));
			}
			return;
		}
		Call call = this.calls.get(frame.stream());
		if (call == null) {
			// Sent before the node received the cancellation
			return;
		}
		switch (frame.type()) {
			case Frame.PAYLOAD -> {
				if (call.take(frame)) {
					end(frame.stream(), null);
				}
			}
			case Frame.ERROR -> end(frame.stream(), CallFailedException.of(frame.error()));
			case Frame.REQUEST_N -> call.receiver.requested(frame.number());
			default -> {
				// CANCEL: the response still ends the call
			}
		}
	}

	private void takeNotice(byte[] metadata) {
		if (RequestMetadata.isDrainNotice(metadata)) {
			this.draining = true;
		}
		int state = RequestMetadata.readiness(metadata);
		if (state >= 0) {
			this.readiness = state;
		}
	}

	private void end(int stream, @Nullable CallFailedException failure) {
		Call call = this.calls.remove(stream);
		if (call != null) {
			call.receiver.end(failure);
		}
	}

	private void fail(CallFailedException reason) {
		this.end = reason;
		this.calls.keySet().forEach((stream) -> end(stream, reason));
		close(this.wire);
	}

	private void keepAlive() {
		try {
			while (this.end == null) {
				TimeUnit.MILLISECONDS.sleep(KEEPALIVE);
				if (isAnswered() && System.nanoTime() - this.lastFrame > TimeUnit.MILLISECONDS.toNanos(LIFETIME)) {
					fail(ConnectionProblem.unresponsive(this.address));
				}
				send(List.of(Frame.keepalive()));
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	@Override
	public void close() {
		fail(ConnectionProblem.closed(this.address));
	}

	/**
	 * A call that has not ended, with the parts of a payload that have arrived.
	 */
	private static final class Call {

		private final Receiver receiver;

		private final ByteArrayOutputStream parts = new ByteArrayOutputStream(0);

		private Call(Receiver receiver) {
			this.receiver = receiver;
		}

		/**
		 * Take a payload, or a part of one.
		 * @return whether it was the last one
		 */
		private boolean take(Frame frame) throws IOException {
			byte[] data = frame.data();
			if (this.parts.size() + data.length > MAX_PAYLOAD) {
				throw new CallFailedException("RESOURCE_EXHAUSTED", "The response is larger than 64 MB.",
						"Call the method from an application instead.");
			}
			if (frame.has(Frame.FOLLOWS)) {
				this.parts.write(data);
				return false;
			}
			if (this.parts.size() > 0) {
				this.parts.write(data);
				data = this.parts.toByteArray();
				this.parts.reset();
			}
			if (frame.has(Frame.NEXT)) {
				this.receiver.next(data);
			}
			return frame.has(Frame.COMPLETE);
		}

	}

}
