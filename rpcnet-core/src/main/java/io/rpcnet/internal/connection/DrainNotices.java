package io.rpcnet.internal.connection;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.wire.OwnedPayload;

/**
 * Tells connected clients that this node drains, including those that connect during the
 * drain. Also asks single clients to replace their connection. Only clients that are
 * known to accept notices get any. Thread-safe.
 *
 * @see DrainNotice
 */
public final class DrainNotices {

	private static final Logger logger = LoggerFactory.getLogger(DrainNotices.class);

	/** Marks a connection that was told of no drain yet. */
	private static final Supplier<Duration> NONE = () -> Duration.ZERO;

	/** The connections that get notices, each with the last drain it was told of. */
	private final Map<RSocket, Supplier<Duration>> connections = new ConcurrentHashMap<>();

	private volatile @Nullable Supplier<Duration> left;

	/**
	 * Send notices to all clients that accept them, and to those that connect later.
	 * @param left returns the time left until connections are closed
	 */
	public void begin(Supplier<Duration> left) {
		// Set this before reading the connections. add() does the reverse, so that no
		// connection is missed
		this.left = left;
		this.connections.keySet().forEach((connection) -> tell(connection, left));
	}

	/**
	 * Stop sending notices. Clients that were told notice the end of the drain when they
	 * connect again.
	 */
	public void end() {
		this.left = null;
	}

	boolean isDraining() {
		return this.left != null;
	}

	/**
	 * Add the connection of a client that accepts notices.
	 */
	void add(RSocket connection) {
		this.connections.put(connection, NONE);
		connection.onClose().onErrorComplete().doFinally((signal) -> this.connections.remove(connection)).subscribe();
		Supplier<Duration> current = this.left;
		if (current != null) {
			tell(connection, current);
		}
	}

	private void tell(RSocket connection, Supplier<Duration> current) {
		// begin() and add() may both find a connection that opens as a drain begins
		Supplier<Duration> known = this.connections.replace(connection, current);
		if (known != null && known != current) {
			push(connection, DrainNotice.encode(current.get()));
		}
	}

	/**
	 * Ask a client to replace a connection, and to close it after its last call. Return
	 * false if the client accepts no notices.
	 */
	boolean expire(RSocket connection) {
		Supplier<Duration> told = this.connections.get(connection);
		if (told == NONE) {
			push(connection, DrainNotice.encodeExpiry());
		}
		return told != null;
	}

	private static void push(RSocket connection, ByteBuf notice) {
		connection.metadataPush(OwnedPayload.of(Unpooled.EMPTY_BUFFER, notice))
			.subscribe(null, (ex) -> logger.debug("A peer cannot be told to go elsewhere", UserCodeErrors.logged(ex)));
	}

}
