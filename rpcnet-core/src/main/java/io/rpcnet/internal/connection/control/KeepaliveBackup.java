package io.rpcnet.internal.connection.control;

import java.time.Duration;

import io.netty.buffer.ByteBuf;
import io.rsocket.frame.KeepAliveFrameCodec;

import io.rpcnet.internal.frame.FrameConnection;
import io.rpcnet.internal.wire.WireErrors;

/**
 * Takes over the keepalive of a client while rsocket-java's is stalled. That one runs on
 * Reactor's shared {@code parallel()} scheduler, which the application can fill. A dead
 * server would then go unnoticed, and a healthy one be disconnected afterwards. Runs on
 * the event loop.
 */
public final class KeepaliveBackup {

	private final FrameConnection connection;

	private final long maxMissed;

	private final Duration maxLifetime;

	private boolean heard;

	private int responses;

	private long missed;

	private boolean sent;

	/** Create the backup of a connection. Call {@link #check()} once per interval. */
	public KeepaliveBackup(FrameConnection connection, Duration interval, Duration maxLifetime) {
		this.connection = connection;
		this.maxLifetime = maxLifetime;
		// One interval later than rsocket-java
		this.maxMissed = maxLifetime.dividedBy(interval) + 1;
		connection.dispatcher().observe(this::received);
	}

	private void received(ByteBuf frame) {
		if (ControlFrames.isEcho(frame)) {
			this.heard = true;
			// Receipts and the echoes of probes have data
			this.responses += KeepAliveFrameCodec.data(frame).isReadable() ? 0 : 1;
		}
	}

	public void check() {
		this.missed = this.heard ? 0 : this.missed + 1;
		this.heard = false;
		// The response to this class's own frame does not show
		// that rsocket-java sends any
		this.sent = this.responses <= (this.sent ? 1 : 0);
		this.responses = 0;
		if (this.missed > this.maxMissed) {
			this.connection.abort(WireErrors.silence(this.maxLifetime));
		}
		else if (this.sent) {
			ControlFrames.ping(this.connection);
		}
	}

}
