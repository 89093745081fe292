package io.rpcnet.internal.connection.control;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import io.netty.buffer.ByteBuf;

import io.rpcnet.internal.frame.FrameConnection;
import io.rpcnet.internal.wire.MetadataEntry;

/**
 * Tells clients which director they have reached and which others exist, with the notice
 * that attached workers get. Only clients that ask in SETUP get any. Thread-safe.
 */
public final class DirectorNotices {

	private static final String REQUEST = "message/x.rpcnet.directors.v0";

	private final Supplier<Attachment.Confirmation> directors;

	/** The connections that get notices, each with the last one. */
	private final Map<FrameConnection, Attachment.Confirmation> clients = new HashMap<>();

	/**
	 * Create the notices.
	 * @param directors returns the current directors
	 */
	public DirectorNotices(Supplier<Attachment.Confirmation> directors) {
		this.directors = directors;
	}

	/** Add the entry by which a client asks for notices to the metadata of SETUP. */
	public static void writeRequest(ByteBuf setup) {
		MetadataEntry.writeHeader(setup, REQUEST, 0);
	}

	public static boolean isRequested(ByteBuf setup) {
		return MetadataEntry.find(setup, REQUEST) != null;
	}

	public synchronized void add(FrameConnection connection) {
		announce(connection, this.directors.get());
		connection.onClose().subscribe(null, null, () -> remove(connection));
	}

	private synchronized void remove(FrameConnection connection) {
		this.clients.remove(connection);
	}

	/**
	 * Send a notice to each client for which the directors have changed.
	 */
	public synchronized void changed() {
		Attachment.Confirmation now = this.directors.get();
		List.copyOf(this.clients.keySet()).forEach((connection) -> announce(connection, now));
	}

	private void announce(FrameConnection connection, Attachment.Confirmation directors) {
		if (!directors.equals(this.clients.put(connection, directors))) {
			ControlFrames.push(connection, directors.encode());
		}
	}

}
