package io.rpcnet.internal.frame;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import org.jspecify.annotations.Nullable;

/**
 * Closes a connection without losing data. First everything unsent is sent. Then the
 * output is shut down, which makes the peer close, and its input is read until it does:
 * an operating system discards undelivered data if a connection is closed with unread
 * input. Used on the event loop only.
 *
 * @see "RFC 9112, HTTP/1.1, section 9.6, Tear-down"
 */
final class GracefulClose {

	/** How long to wait for a peer that reads nothing of what is unsent. */
	private static final Duration GRACE_PERIOD = Duration.ofSeconds(5);

	/** How many times to wait for a peer that reads some of it. */
	private static final int LOOKS = 6;

	/** How long to wait for the peer to close after the output is shut down. */
	private static final Duration LINGERING = Duration.ofSeconds(1);

	/** The same if it may still have to read that a one-way call must be sent again. */
	private static final Duration LINGERING_FOR_ANSWERS = Duration.ofSeconds(8);

	private final Channel channel;

	private final FrameSender sender;

	private final Duration lingering;

	private long unsent;

	private int looks;

	private boolean told;

	private GracefulClose(Channel channel, FrameSender sender, Duration lingering) {
		this.lingering = lingering;
		this.channel = channel;
		this.sender = sender;
		this.unsent = sender.unsent();
	}

	/**
	 * Close a connection.
	 * @param last a frame to send after all others, or null for none
	 * @param hasOneWayCalls whether the peer has made one-way calls
	 */
	static void say(Channel channel, FrameSender sender, @Nullable ByteBuf last, boolean hasOneWayCalls) {
		GracefulClose farewell = new GracefulClose(channel, sender, hasOneWayCalls ? LINGERING_FOR_ANSWERS : LINGERING);
		sender.finish(last).addListener((sent) -> farewell.tell(sent.isSuccess()));
		farewell.lookLater();
	}

	private void lookLater() {
		if (this.channel.isOpen() && !this.told) {
			this.channel.eventLoop().schedule(this::look, GRACE_PERIOD.toMillis(), TimeUnit.MILLISECONDS);
		}
	}

	private void look() {
		long left = this.sender.unsent();
		if (this.told) {
			return;
		}
		if (left >= this.unsent || ++this.looks == LOOKS) {
			this.channel.close();
		}
		this.unsent = left;
		lookLater();
	}

	private void tell(boolean sent) {
		this.told = true;
		if (!sent || !(this.channel instanceof DuplexChannel duplex)) {
			this.channel.close();
			return;
		}
		SslHandler tls = this.channel.pipeline().get(SslHandler.class);
		ChannelFuture encrypted = (tls != null) ? tls.closeOutbound() : this.channel.newSucceededFuture();
		encrypted.addListener((done) -> duplex.shutdownOutput());

		this.channel.eventLoop().schedule(() -> this.channel.close(), this.lingering.toMillis(), TimeUnit.MILLISECONDS);
	}

}
