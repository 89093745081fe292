package io.rpcnet.internal.connection;

import java.time.Duration;

import io.netty.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.connection.control.ControlFrames;
import io.rpcnet.internal.frame.FrameConnection;

/**
 * Notices when the server of a connection becomes unresponsive, as a frozen process does.
 * Its kernel keeps the connection open, so nothing else shows before the KEEPALIVE
 * lifetime is over.
 * <p>
 * After half a second without a byte it sends KEEPALIVE. After another second the server
 * is unresponsive, until it sends anything. The watch counts its own runs, not time: if
 * this process was paused, it first reads what has arrived. Runs on the event loop.
 */
final class UnresponsivePeerDetector implements Runnable {

	private static final Duration PERIOD = Duration.ofMillis(250);

	private static final int QUIET_BEFORE_KEEPALIVE = 2;

	private static final int QUIET_UNTIL_UNRESPONSIVE = 6;

	/** How long the server has sent nothing when it counts as unresponsive. */
	static final Duration UNRESPONSIVE_AFTER = PERIOD.multipliedBy(QUIET_UNTIL_UNRESPONSIVE);

	private final FrameConnection connection;

	private final ClientConnection.ResponsivenessListener listener;

	private @Nullable Future<?> repeated;

	private int quiet;

	private UnresponsivePeerDetector(FrameConnection connection, ClientConnection.ResponsivenessListener listener) {
		this.connection = connection;
		this.listener = listener;
	}

	static void start(FrameConnection connection, ClientConnection.ResponsivenessListener listener) {
		connection.execute(() -> new UnresponsivePeerDetector(connection, listener).start());
	}

	private void start() {
		// Forget what was received before
		this.connection.getAndClearReceived();
		this.connection.sender().pollUploadProgress();
		this.repeated = this.connection.timer().repeat(this, PERIOD.toNanos(), PERIOD.toNanos());
	}

	@Override
	public void run() {
		// The kernel of a frozen process also takes bytes, so only receipts are certain
		boolean uploading = !this.connection.receipts().areAgreed() && this.connection.sender().pollUploadProgress();
		if (this.connection.getAndClearReceived() || (uploading && !isUnresponsive())) {
			this.quiet = 0;
		}
		else if (++this.quiet == QUIET_BEFORE_KEEPALIVE) {
			ControlFrames.ping(this.connection);
		}
		if (!this.listener.check(this.quiet > QUIET_BEFORE_KEEPALIVE, isUnresponsive()) && this.repeated != null) {
			this.repeated.cancel(false);
		}
	}

	private boolean isUnresponsive() {
		return this.quiet >= QUIET_UNTIL_UNRESPONSIVE;
	}

}
