package io.rpcnet.internal.connection;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.connection.control.Attachment;
import io.rpcnet.internal.frame.FrameConnection;

/**
 * Turns the connections of workers that want to be called over them. All others are
 * opened as usual, but only when their first frame is there.
 */
final class AttachmentOpening extends FirstFrame {

	private final boolean encrypted;

	private final Duration maxWait;

	private @Nullable Runnable opening;

	/**
	 * Create the handler of a new connection.
	 * @param attachments decides about workers
	 * @param encrypted whether a handshake comes first
	 * @param maxWait how long to wait for the first frame
	 */
	AttachmentOpening(Attachments attachments, boolean encrypted, Duration maxWait) {
		super((context, frame) -> turn(context.channel(), frame, attachments));
		this.encrypted = encrypted;
		this.maxWait = maxWait;
	}

	private static boolean turn(Channel channel, ByteBuf frame, Attachments attachments) {
		Attachment request = Attachment.read(frame);
		if (request == null) {
			return false;
		}
		channel.pipeline().remove(ConnectionOpening.class);
		channel.pipeline().remove(ConnectionEnd.class);
		channel.pipeline().remove(FrameConnection.class);
		FrameConnection connection = new FrameConnection(channel, attachments.limits());
		channel.pipeline().addLast(new ConnectionEnd(connection, false), connection);
		attachments.attach(connection, ConnectionOpening.peer(channel), request);
		return true;
	}

	@Override
	public void channelActive(ChannelHandlerContext context) {
		if (this.encrypted) {
			context.fireChannelActive();
		}
		else {
			openLater(context, context::fireChannelActive);
		}
	}

	@Override
	public void userEventTriggered(ChannelHandlerContext context, Object event) {
		if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess()) {
			openLater(context, () -> context.fireUserEventTriggered(event));
		}
		else {
			context.fireUserEventTriggered(event);
		}
	}

	private void openLater(ChannelHandlerContext context, Runnable opening) {
		this.opening = opening;
		context.executor().schedule(() -> {
			if (!context.isRemoved()) {
				passOn(context);
			}
		}, this.maxWait.toMillis(), TimeUnit.MILLISECONDS);
	}

	@Override
	void passOn(ChannelHandlerContext context) {
		if (this.opening != null) {
			this.opening.run();
		}
		super.passOn(context);
	}

}
