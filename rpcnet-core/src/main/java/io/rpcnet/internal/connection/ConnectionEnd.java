package io.rpcnet.internal.connection;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

import javax.net.ssl.SSLException;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.Future;
import io.rsocket.exceptions.ConnectionCloseException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.frame.FrameConnection;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.tls.DistrustedPeer;

/**
 * Ends a connection whose peer is no longer trusted or, on the server, that has reached
 * its maximum age. Asks the client to open another connection first, and gives running
 * calls time to end.
 * <p>
 * Precedes the {@link FrameConnection} in the pipeline. Not thread-safe: runs on the
 * event loop.
 */
final class ConnectionEnd extends ChannelInboundHandlerAdapter {

	private static final Logger logger = LoggerFactory.getLogger(ConnectionEnd.class);

	/**
	 * Up to this share of the age is cut off, so that clients do not all reconnect at
	 * once.
	 */
	private static final double JITTER = 0.1;

	private static final Duration GRACE_PERIOD = Duration.ofSeconds(30);

	private static final Duration LOOK_PERIOD = Duration.ofSeconds(1);

	private final FrameConnection connection;

	private final boolean ofServer;

	/** Null until SETUP is accepted. */
	private @Nullable Replacement replacement;

	private boolean distrusted;

	private @Nullable Future<?> looks;

	private long latest;

	private String reason = "";

	private long requests = -1;

	/**
	 * Create the handler of one connection.
	 * @param connection the connection
	 * @param ofServer whether this is a listener, which closes the connection as soon as
	 * its client has no open streams
	 */
	ConnectionEnd(FrameConnection connection, boolean ofServer) {
		this.connection = connection;
		this.ofServer = ofServer;
	}

	/**
	 * Give running calls time to end from now on. Before this, the connection is closed
	 * at once if its peer is not trusted, as if the handshake had failed.
	 * @param replacement asks the client to open another connection
	 * @param maxAge the age at which the connection ends, or null for no limit
	 */
	void afterSetup(Replacement replacement, @Nullable Duration maxAge) {
		this.replacement = replacement;
		if (maxAge != null) {
			long age = (long) (maxAge.toNanos() * (1 - ThreadLocalRandom.current().nextDouble(JITTER)));
			this.connection.timer().schedule(() -> expire(replacement, Duration.ofNanos(age)), age);
		}
	}

	private void expire(Replacement replacement, Duration age) {
		if (!replacement.ask()) {
			endWithin(age, "The connection has reached its maximum age: reconnect");
		}
	}

	@Override
	public void userEventTriggered(ChannelHandlerContext context, Object event) {
		if (event instanceof DistrustedPeer peer && !this.distrusted) {
			this.distrusted = true;
			if (this.replacement != null) {
				distrust(peer, this.replacement);
			}
			else {
				context.fireExceptionCaught(new SSLException("its certificate is no longer trusted"));
			}
		}
		context.fireUserEventTriggered(event);
	}

	private void distrust(DistrustedPeer peer, Replacement replacement) {
		Duration gracePeriod = peer.revoked() ? Duration.ZERO : GRACE_PERIOD;
		logger.info("Closing the connection with {} within {} s, because its certificate is no longer trusted: {}",
				this.connection.remoteAddress(), gracePeriod.toSeconds(), Printable.text(peer.reason()));
		replacement.ask();
		endWithin(gracePeriod, "The certificate is no longer trusted");
	}

	private void endWithin(Duration gracePeriod, String reason) {
		long latest = System.nanoTime() + gracePeriod.toNanos();
		if (this.looks == null || latest - this.latest < 0) {
			this.latest = latest;
			this.reason = reason;
		}
		if (this.looks == null) {
			long period = Math.max(1, Math.min(gracePeriod.toNanos() / 2, LOOK_PERIOD.toNanos()));
			this.looks = this.connection.timer().repeat(this::look, 0, period);
		}
	}

	private void look() {
		// Streams may have come and gone between two looks
		long requests = this.connection.requests();
		boolean quiet = this.ofServer && requests == this.requests && this.connection.dispatcher().isIdle();
		this.requests = requests;
		if (quiet || System.nanoTime() - this.latest >= 0) {
			if (this.looks != null) {
				this.looks.cancel(false);
			}
			logger.debug("Closing the connection with {}: {}", this.connection.remoteAddress(), this.reason);
			this.connection.sendErrorAndClose(new ConnectionCloseException(this.reason));
		}
	}

	interface Replacement {

		/**
		 * Ask the client to open another connection. Return false if the client cannot be
		 * asked.
		 */
		boolean ask();

	}

}
