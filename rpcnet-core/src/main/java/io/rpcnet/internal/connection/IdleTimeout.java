package io.rpcnet.internal.connection;

import java.time.Duration;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import io.rsocket.exceptions.ConnectionCloseException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.frame.FrameConnection;

/**
 * Closes a connection that has been idle for a while. Runs on its event loop.
 * <p>
 * KEEPALIVE from the peer counts as activity, our own does not: otherwise an unresponsive
 * peer would stay connected forever. Sent frames count once the network has taken them.
 */
final class IdleTimeout implements Runnable {

	private static final Logger logger = LoggerFactory.getLogger(IdleTimeout.class);

	/** A connection is closed at most a quarter of the timeout late. */
	private static final int CHECKS = 4;

	private final Channel channel;

	private final FrameConnection connection;

	private int quietChecks;

	private boolean sending;

	private IdleTimeout(Channel channel, FrameConnection connection) {
		this.channel = channel;
		this.connection = connection;
	}

	static void start(Channel channel, FrameConnection connection, Duration timeout) {
		long period = Math.max(1, timeout.toNanos() / CHECKS);
		connection.timer().repeat(new IdleTimeout(channel, connection), period, period);
	}

	@Override
	public void run() {
		this.quietChecks = this.connection.getAndClearReceived() ? 0 : this.quietChecks + 1;
		if (this.connection.sender().getAndClearSent() && !this.sending) {
			this.sending = true;
			// Completes after everything sent before
			this.channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(this::taken);
		}
		if (this.quietChecks >= CHECKS) {
			close();
		}
	}

	private void taken(Future<? super Void> written) {
		this.sending = false;
		if (written.isSuccess()) {
			this.quietChecks = 0;
		}
	}

	private void close() {
		logger.debug("Closing the connection with {}: the connection is idle", this.channel.remoteAddress());
		if (this.sending) {
			this.channel.close();
		}
		else {
			this.connection.sendErrorAndClose(new ConnectionCloseException("Idle"));
		}
	}

}
