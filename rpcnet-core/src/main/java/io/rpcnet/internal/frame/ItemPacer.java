package io.rpcnet.internal.frame;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongSupplier;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;

/**
 * Decides when the streams of a connection may produce more items: when little is left to
 * be written, and no more than {@link SendWindow} allows is on its way. Otherwise a slow
 * receiver would have megabytes of small items in its socket buffer, and all other calls
 * behind them. Used on the event loop only, except for {@link #whenClear}.
 */
final class ItemPacer {

	private final FrameSender sender;

	private final Channel channel;

	private final FragmentQueue fragments;

	private final SendWindow window;

	private final Queue<PacedStream> small = new ArrayDeque<>();

	private final Queue<PacedStream> fragmented = new ArrayDeque<>();

	/**
	 * Create a pacer.
	 * @param clock the time in nanoseconds, like {@code System.nanoTime()}
	 */
	ItemPacer(FrameSender sender, Channel channel, FragmentQueue fragments, LongSupplier clock) {
		this.sender = sender;
		this.channel = channel;
		this.fragments = fragments;
		this.window = SendWindow.ofItems(clock);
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
				proceed();
			}
		});
	}

	/**
	 * Let the streams that wait produce items, as far as possible.
	 */
	void proceed() {
		while (!this.fragmented.isEmpty() && this.channel.isWritable()
				&& this.fragments.bytes() <= FrameLimits.WATER_MARK.high()) {
			// FragmentPacer limits how much of them is on its way
			this.fragmented.remove().requestItems();
		}
		while (!this.small.isEmpty() && this.channel.isWritable() && this.window.tryOpen()) {
			this.window.sent(this.small.remove().requestItems());
		}
		if (this.window.wantsProbe()) {
			this.sender.send(this.window.probe());
		}
		if (!this.small.isEmpty() && this.channel.isWritable()) {
			this.window.whenOverdue(this.channel.eventLoop(), this::proceed);
		}
	}

	/**
	 * Handle a received frame, which may confirm that items have arrived.
	 */
	void received(ByteBuf frame) {
		if (this.window.receive(frame)) {
			proceed();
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
