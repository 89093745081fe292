package io.rpcnet.internal.connection;

import java.time.Duration;

import io.netty.buffer.Unpooled;
import io.netty.util.concurrent.Future;
import io.rsocket.frame.KeepAliveFrameCodec;
import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.frame.FrameConnection;

/**
 * Notices when the server of a connection falls silent, as a frozen process does. Its
 * kernel keeps the connection open, so nothing else tells before the KEEPALIVE lifetime
 * is over.
 * <p>
 * After half a second without a byte it sends KEEPALIVE. After another second the server
 * is silent, until it sends anything. The watch counts its own runs, not time: if this
 * process was paused, it first reads what has arrived. Runs on the event loop.
 */
final class UnresponsivePeerDetector implements Runnable {

	private static final Duration PERIOD = Duration.ofMillis(250);

	private static final int QUIET_BEFORE_KEEPALIVE = 2;

	private static final int QUIET_UNTIL_SILENT = 6;

	/** How long the server has sent nothing when it counts as silent. */
	static final Duration SILENCE = PERIOD.multipliedBy(QUIET_UNTIL_SILENT);

	private final FrameConnection connection;

	private final RpcConnectionFactory.SilenceListener listener;

	private @Nullable Future<?> repeated;

	private int quiet;

	private UnresponsivePeerDetector(FrameConnection connection, RpcConnectionFactory.SilenceListener listener) {
		this.connection = connection;
		this.listener = listener;
	}

	static void start(FrameConnection connection, RpcConnectionFactory.SilenceListener listener) {
		connection.execute(() -> new UnresponsivePeerDetector(connection, listener).start());
	}

	private void start() {
		// Forget what was received before
		this.connection.getAndClearReceived();
		this.connection.sender().isUploading();
		this.repeated = this.connection.timer().repeat(this, PERIOD.toNanos(), PERIOD.toNanos());
	}

	@Override
	public void run() {
		boolean uploading = this.connection.sender().isUploading();
		if (this.connection.getAndClearReceived() || (uploading && !isSilent())) {
			this.quiet = 0;
		}
		else if (++this.quiet == QUIET_BEFORE_KEEPALIVE) {
			this.connection.sendFrame(0,
					KeepAliveFrameCodec.encode(this.connection.alloc(), true, 0, Unpooled.EMPTY_BUFFER));
		}
		if (!this.listener.check(this.quiet > QUIET_BEFORE_KEEPALIVE, isSilent()) && this.repeated != null) {
			this.repeated.cancel(false);
		}
	}

	private boolean isSilent() {
		return this.quiet >= QUIET_UNTIL_SILENT;
	}

}
