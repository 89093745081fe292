package io.rpcnet.internal.gossip;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.scalecube.cluster.transport.api.Message;

import io.rpcnet.fuzz.Cost;
import io.rpcnet.fuzz.FuzzTarget;
import io.rpcnet.internal.cluster.FuzzedNode;

/**
 * Decodes fuzzed input. The first byte selects what follows: 0 for a gossip message,
 * otherwise the description of a node.
 */
public final class GossipFuzzTarget {

	private static final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true, true);

	private GossipFuzzTarget() {
	}

	/**
	 * Load classes before the first input is timed.
	 */
	public static void fuzzerInitialize() {
		FuzzTarget.GOSSIP.replay();
	}

	/**
	 * Decode an input.
	 * @param input the kind, then the bytes
	 */
	public static void fuzzerTestOneInput(byte[] input) {
		if (input.length > 0) {
			Cost.check(input, () -> take(input[0], ByteBuffer.wrap(input, 1, input.length - 1).slice()));
		}
	}

	private static void take(byte kind, ByteBuffer content) {
		if (kind == 0) {
			message(content);
		}
		else {
			FuzzedNode.read(content);
		}
	}

	private static void message(ByteBuffer content) {
		Message message;
		try {
			message = GossipCodec.decode(Unpooled.wrappedBuffer(content));
		}
		catch (MalformedMessageException ex) {
			return;
		}
		try {
			ByteBuf frame = GossipCodec.encode(message, allocator);
			GossipCodec.decode(frame.skipBytes(GossipCodec.LENGTH_SIZE));
			frame.release();
		}
		catch (IOException ex) {
			throw new AssertionError("What was read cannot be written", ex);
		}
		if (allocator.metric().usedDirectMemory() != 0) {
			throw new AssertionError("A buffer is not released");
		}
	}

	/**
	 * Return valid inputs to start from.
	 * @return the inputs by name
	 * @throws Exception if one cannot be created
	 */
	public static Map<String, byte[]> seeds() throws Exception {
		Map<String, byte[]> seeds = new LinkedHashMap<>();
		for (Message message : GossipFrames.messages().toList()) {
			ByteBuf frame = GossipCodec.encode(message, allocator).skipBytes(GossipCodec.LENGTH_SIZE);
			byte[] content = new byte[1 + frame.readableBytes()];
			frame.readBytes(content, 1, frame.readableBytes()).release();
			seeds.put(message.qualifier().replace('/', '-'), content);
		}
		byte[] description = FuzzedNode.seed();
		seeds.put("node", ByteBuffer.allocate(1 + description.length).put((byte) 1).put(description).array());
		return seeds;
	}

}
