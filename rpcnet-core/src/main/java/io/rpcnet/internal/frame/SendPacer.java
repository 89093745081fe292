package io.rpcnet.internal.frame;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;

/**
 * Keeps large payloads and long streams from delaying the other frames of a connection. A
 * {@link SendWindow} for each limits how much is on its way.
 * <p>
 * The fragments of large payloads are sent one at a time, each after the event loop has
 * read what has arrived. Small frames are sent between them.
 * <p>
 * Streams may produce more items when little is left to be written. Otherwise a slow
 * receiver would have megabytes of small items in its socket buffer, and all other calls
 * behind them.
 * <p>
 * Used on the event loop only, except for {@link #whenClear}.
 */
final class SendPacer {

	private final FrameSender sender;

	private final Channel channel;

	private final FragmentQueue fragments;

	private final SendWindow fragmentWindow;

	private final SendWindow itemWindow;

	private final Queue<PacedStream> small = new ArrayDeque<>();

	private final Queue<PacedStream> fragmented = new ArrayDeque<>();

	private boolean sending;

	/**
	 * Create a pacer.
	 * @param clock the time in nanoseconds, like {@code System.nanoTime()}
	 */
	SendPacer(FrameSender sender, Channel channel, FragmentQueue fragments, LongSupplier clock) {
		this.sender = sender;
		this.channel = channel;
		this.fragments = fragments;
		this.fragmentWindow = SendWindow.ofFragments(clock);
		this.itemWindow = SendWindow.ofItems(clock);
	}

	/**
	 * Request items, and send the next fragment soon, or wait for the peer if too much is
	 * on its way.
	 */
	void proceed() {
		requestItems();
		if (this.fragments.isEmpty() || !this.channel.isWritable()) {
			return;
		}
		if (canSendMore()) {
			sendSoon();
		}
		else {
			this.fragmentWindow.whenOverdue(this.channel.eventLoop(), this::proceed);
		}
	}

	/**
	 * Handle a received frame, which may confirm that fragments or items have arrived.
	 */
	void received(ByteBuf frame) {
		if (this.fragmentWindow.receive(frame)) {
			sendSoon();
		}
		if (this.itemWindow.receive(frame)) {
			requestItems();
		}
	}

	private boolean canSendMore() {
		// While we do not read from the peer, its responses do not reach us
		return this.sender.isBacklogged() || this.fragmentWindow.tryOpen();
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
			this.fragmentWindow.sent(next.readableBytes());
			this.sender.write(next);
		}
		if (this.fragmentWindow.wantsProbe()) {
			this.sender.write(this.fragmentWindow.probe());
		}
		this.sender.flush();
		this.sender.finishWhenSent();
	}

	/**
	 * Return whether the peer may still be receiving fragments that were sent.
	 */
	boolean isUnderWay() {
		return this.fragmentWindow.isUnderWay();
	}

	/**
	 * Let a stream produce more items in a later turn of the event loop, once the
	 * connection can send them. If it closes before, the stream is forgotten. May be
	 * called on any thread.
	 * @param fragmented whether the items need fragments
	 */
	void whenClear(boolean fragmented, PacedStream stream) {
		this.sender.execute(() -> {
			if (this.channel.isActive()) {
				(fragmented ? this.fragmented : this.small).add(stream);
				requestItems();
			}
		});
	}

	/**
	 * Let the streams that wait produce items, as far as possible.
	 */
	private void requestItems() {
		while (!this.fragmented.isEmpty() && this.channel.isWritable()
				&& this.fragments.bytes() <= FrameLimits.WATER_MARK.high()) {
			// The window of fragments limits how much of them is on its way
			this.fragmented.remove().requestItems();
		}
		while (!this.small.isEmpty() && this.channel.isWritable() && this.itemWindow.tryOpen()) {
			this.itemWindow.sent(this.small.remove().requestItems());
		}
		if (this.itemWindow.wantsProbe()) {
			this.sender.send(this.itemWindow.probe());
		}
		if (!this.small.isEmpty() && this.channel.isWritable()) {
			this.itemWindow.whenOverdue(this.channel.eventLoop(), this::requestItems);
		}
	}

	/**
	 * Forget the streams that wait, as the connection has closed.
	 */
	void close() {
		this.small.clear();
		this.fragmented.clear();
	}

}
