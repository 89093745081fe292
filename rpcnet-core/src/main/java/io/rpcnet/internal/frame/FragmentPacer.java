package io.rpcnet.internal.frame;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;

/**
 * Decides when the fragments of large payloads are sent: one at a time, each after the
 * event loop has read what has arrived, and no more than {@link SendWindow} allows. Small
 * frames are sent between them. Used on the event loop only.
 */
final class FragmentPacer {

	private final FrameSender sender;

	private final Channel channel;

	private final FragmentQueue fragments;

	private final SendWindow window;

	private boolean sending;

	/**
	 * Create a pacer.
	 * @param clock the time in nanoseconds, like {@code System.nanoTime()}
	 */
	FragmentPacer(FrameSender sender, Channel channel, FragmentQueue fragments, LongSupplier clock) {
		this.sender = sender;
		this.channel = channel;
		this.fragments = fragments;
		this.window = SendWindow.ofFragments(clock);
	}

	/**
	 * Send the next fragment soon, or wait for the peer if too much is on its way.
	 */
	void proceed() {
		if (canSendMore()) {
			sendSoon();
		}
		else {
			this.window.whenOverdue(this.channel.eventLoop(), this.sender::sendFragments);
		}
	}

	/**
	 * Handle a received frame, which may confirm that fragments have arrived.
	 */
	void received(ByteBuf frame) {
		if (this.window.receive(frame)) {
			sendSoon();
		}
	}

	/**
	 * Return whether the peer may still be receiving fragments that were sent.
	 */
	boolean isUnderWay() {
		return this.window.isUnderWay();
	}

	private boolean canSendMore() {
		// While we do not read from the peer, its responses do not reach us
		return this.sender.isBacklogged() || this.window.tryOpen();
	}

	private void sendSoon() {
		// Scheduled, not executed: tasks that are executed run in the same turn of the
		// event loop, so that a whole window would be sent before the next read
		if (!this.sending) {
			this.sending = true;
			this.channel.eventLoop().schedule(this::send, 0, TimeUnit.NANOSECONDS);
		}
	}

	private void send() {
		this.sending = false;
		ByteBuf next = (this.channel.isWritable() && canSendMore()) ? this.fragments.poll() : null;
		if (next != null) {
			this.window.sent(next.readableBytes());
			this.sender.write(next);
		}
		if (this.window.wantsProbe()) {
			this.sender.write(this.window.probe());
		}
		this.sender.flush();
		this.sender.finishWhenSent();
	}

}
