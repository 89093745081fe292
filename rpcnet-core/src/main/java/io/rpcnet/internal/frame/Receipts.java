package io.rpcnet.internal.frame;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.frame.KeepAliveFrameCodec;

import io.rpcnet.internal.wire.FrameAllocator;

/**
 * Shows both sides of a connection that a slow transfer makes progress. A KEEPALIVE
 * cannot show that, because it waits behind all bytes that are in transit.
 * <p>
 * A side that keeps receiving and has nothing to send confirms the bytes with a receipt:
 * a KEEPALIVE that needs no response. It does so only if the client has requested
 * receipts, and the server has responded with one. With any peer, progress also counts as
 * a KEEPALIVE for this side, whose timeouts would otherwise close the connection. Used on
 * the event loop only, except for {@link #start()}.
 */
public final class Receipts {

	private static final long PERIOD = TimeUnit.MILLISECONDS.toNanos(250);

	/** The data of the client's first KEEPALIVE. */
	private static final long REQUEST = 0x7270636e_72710000L;

	private static final long RECEIPT = 0x7270636e_72630000L;

	/** The data of the frames that never leave this side. */
	private static final long PROGRESS = 0;

	private final FrameConnection connection;

	private final LongSupplier clock;

	private volatile boolean started;

	private boolean agreed;

	private boolean readKeepalive;

	private boolean watchingBacklog;

	private long quietSince;

	private long progressAt;

	Receipts(FrameConnection connection, LongSupplier clock) {
		this.connection = connection;
		this.clock = clock;
		this.quietSince = clock.getAsLong();
		this.progressAt = this.quietSince;
	}

	/** Begin to follow a connection whose SETUP is sent or accepted. */
	public void start() {
		this.connection.dispatcher().observe(this::received);
		this.started = true;
	}

	/** Send the KEEPALIVE that requests receipts. Any other server only echoes it. */
	public void request() {
		this.connection.sendFrame(0, keepalive(true, REQUEST));
	}

	/** Return whether the peer sends receipts, so that it is silent only if it hangs. */
	public boolean areAgreed() {
		return this.agreed;
	}

	private void received(ByteBuf frame) {
		if (FrameHeaderCodec.nativeFrameType(frame) != FrameType.KEEPALIVE) {
			return;
		}
		this.readKeepalive = true;
		boolean asks = KeepAliveFrameCodec.respondFlag(frame);
		if (!this.agreed && hasData(frame, asks ? REQUEST : RECEIPT)) {
			this.agreed = true;
			if (asks) {
				sendReceipt();
			}
		}
	}

	private static boolean hasData(ByteBuf keepalive, long mark) {
		ByteBuf data = KeepAliveFrameCodec.data(keepalive);
		return data.readableBytes() == Long.BYTES && data.getLong(data.readerIndex()) == mark;
	}

	/** Handle the end of a read, even if it has not completed a frame or a TLS record. */
	void endRead() {
		// A KEEPALIVE of the peer does not show that the peer receives anything
		if (this.started && !this.readKeepalive) {
			long now = this.clock.getAsLong();
			if (this.connection.sender().pollWritten()) {
				this.quietSince = now;
			}
			else if (this.agreed && now - this.quietSince >= PERIOD) {
				this.quietSince = now;
				sendReceipt();
			}
			if (now - this.progressAt >= PERIOD) {
				this.progressAt = now;
				recordProgress();
			}
		}
		this.readKeepalive = false;
	}

	private void sendReceipt() {
		this.connection.sendFrame(0, keepalive(false, RECEIPT));
		this.connection.sender().pollWritten();
	}

	/**
	 * While this side reads nothing because of its backlog, follow what the peer takes.
	 */
	void watchBacklog() {
		FrameSender sender = this.connection.sender();
		if (this.started && !this.watchingBacklog && sender.isBacklogged()) {
			this.watchingBacklog = true;
			long unsent = sender.unsent();
			QueueHead head = sender.head();
			this.connection.timer().schedule(() -> {
				this.watchingBacklog = false;
				// Responses may be added faster than the peer takes them
				if (sender.unsent() < unsent || head.hasMovedTo(sender.head())) {
					recordProgress();
				}
				watchBacklog();
			}, PERIOD);
		}
	}

	private void recordProgress() {
		this.connection.receiveOwn(keepalive(false, PROGRESS));
		this.readKeepalive = false;
	}

	private static ByteBuf keepalive(boolean respond, long mark) {
		return KeepAliveFrameCodec.encode(FrameAllocator.INSTANCE, respond, 0, Unpooled.copyLong(mark));
	}

}
