package io.rpcnet.internal.connection;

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

	private final Look look;

	FirstFrame(Look look) {
		this.look = look;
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
			if (this.look.isTaken(context, frame)) {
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

	/**
	 * Looks at the first frame.
	 */
	interface Look {

		/**
		 * Decide who handles a frame.
		 * @param frame the frame, valid until this method returns
		 * @return whether it was handled here, so that no other handler gets it
		 */
		boolean isTaken(ChannelHandlerContext context, ByteBuf frame);

	}

}
