package io.rpcnet.internal.frame;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Drops all input after the connection was rejected, and closes the channel if the peer
 * keeps sending. It stands before the TLS handler, which after its own shutdown would
 * drop records unnoticed.
 */
final class IgnoredInput extends ChannelInboundHandlerAdapter {

	private static final int MAX_BYTES = 1024 * 1024;

	private int bytes;

	@Override
	public void channelRead(ChannelHandlerContext context, Object message) {
		ByteBuf in = (ByteBuf) message;
		this.bytes += in.readableBytes();
		in.release();
		if (this.bytes > MAX_BYTES) {
			// Not through the TLS handler, which would first wait for the peer to read
			context.close();
		}
	}

}
