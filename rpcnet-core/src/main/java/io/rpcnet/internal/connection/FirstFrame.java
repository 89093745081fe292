package io.rpcnet.internal.connection;

import java.util.function.BiPredicate;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.rsocket.frame.FrameLengthCodec;

/**
 * Lets a callback inspect the first frame of a connection before it is read, and removes
 * itself.
 */
class FirstFrame extends ChannelInboundHandlerAdapter {

	/** No SETUP that matters here is longer. */
	private static final int LONGEST = 64 * 1024;

	private final ByteBuf received = Unpooled.buffer();

	private final BiPredicate<ChannelHandlerContext, ByteBuf> callback;

	/**
	 * Create the handler.
	 * @param callback returns whether it has handled the frame, so that no other handler
	 * gets it. The frame is valid only during the call
	 */
	FirstFrame(BiPredicate<ChannelHandlerContext, ByteBuf> callback) {
		this.callback = callback;
	}

	@Override
	public void channelRead(ChannelHandlerContext context, Object message) {
		ByteBuf in = (ByteBuf) message;
		this.received.writeBytes(in);
		in.release();
		if (this.received.readableBytes() < FrameLengthCodec.FRAME_LENGTH_SIZE) {
			return;
		}
		int length = this.received.getUnsignedMedium(this.received.readerIndex());
		if (length > LONGEST) {
			passOn(context);
		}
		else if (this.received.readableBytes() >= FrameLengthCodec.FRAME_LENGTH_SIZE + length) {
			ByteBuf frame = this.received.slice(this.received.readerIndex() + FrameLengthCodec.FRAME_LENGTH_SIZE,
					length);
			if (this.callback.test(context, frame)) {
				context.pipeline().remove(this);
			}
			else {
				passOn(context);
			}
		}
	}

	/**
	 * Let the next handlers read what has arrived.
	 */
	void passOn(ChannelHandlerContext context) {
		if (this.received.isReadable()) {
			context.fireChannelRead(this.received);
			context.fireChannelReadComplete();
		}
		context.pipeline().remove(this);
	}

}
