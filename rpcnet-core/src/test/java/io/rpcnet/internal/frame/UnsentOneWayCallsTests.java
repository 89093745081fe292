package io.rpcnet.internal.frame;

import java.util.ArrayList;
import java.util.List;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.rsocket.frame.RequestFireAndForgetFrameCodec;
import io.rsocket.frame.RequestResponseFrameCodec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.rpcnet.RpcException;
import io.rpcnet.internal.wire.FrameAllocator;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link UnsentOneWayCalls}, with requests that are copied into a batch and
 * with larger ones.
 */
class UnsentOneWayCallsTests {

	private final EmbeddedChannel channel = new EmbeddedChannel();

	private final FrameConnection connection = new FrameConnection(this.channel,
			FrameLimits.ofClient(1024 * 1024, 1024 * 1024, 10));

	private final List<RpcException> dropped = new ArrayList<>();

	@BeforeEach
	void connect() {
		this.channel.pipeline().addLast(this.connection);
		this.connection.onOneWayDropped(this.dropped::add);
	}

	@AfterEach
	void release() {
		this.channel.releaseOutbound();
	}

	@ParameterizedTest
	@ValueSource(ints = { 10, 10_000 })
	void onlyRequestsThatWereNotWrittenAreReported(int size) {
		sendOneWay(1, size);
		this.channel.runPendingTasks();
		this.channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {

			@Override
			public void flush(ChannelHandlerContext context) {
				// The operating system takes no more bytes
			}

		});
		sendOneWay(3, size);
		this.connection.sendFrame(5,
				RequestResponseFrameCodec.encode(FrameAllocator.INSTANCE, 5, false, null, Unpooled.EMPTY_BUFFER));
		sendOneWay(7, size);
		this.channel.runPendingTasks();
		assertThat(this.dropped).isEmpty();
		this.channel.close();
		sendOneWay(9, size);
		assertThat(this.dropped).hasSize(3);
	}

	private void sendOneWay(int streamId, int size) {
		this.connection.sendFrame(streamId, RequestFireAndForgetFrameCodec.encode(FrameAllocator.INSTANCE, streamId,
				false, null, Unpooled.wrappedBuffer(new byte[size])));
	}

}
