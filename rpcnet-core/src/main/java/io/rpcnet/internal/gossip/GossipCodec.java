package io.rpcnet.internal.gossip;

import java.io.IOException;
import java.io.InputStream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.Unpooled;
import io.scalecube.cluster.Member;
import io.scalecube.cluster.membership.MemberStatus;
import io.scalecube.cluster.membership.MembershipProtocolImpl;
import io.scalecube.cluster.metadata.MetadataStoreImpl;
import io.scalecube.cluster.transport.api.Message;

/**
 * Encodes and decodes gossip messages: one byte for the version of the format, then
 * tagged values. On the wire, four bytes with the length precede each message.
 */
public final class GossipCodec {

	/** The maximum length of a message in bytes, in both directions. */
	public static final int MAX_LENGTH = 2 * 1024 * 1024;

	/** The size of the length field in bytes. */
	static final int LENGTH_SIZE = Integer.BYTES;

	private static final int FORMAT = 1;

	private static final int INITIAL_SIZE = 512;

	private GossipCodec() {
	}

	/**
	 * Encode a message with its length.
	 * @return the frame, which the caller must release
	 * @throws IOException if the message is too long, or not one of the engine's
	 */
	static ByteBuf encode(Message message, ByteBufAllocator allocator) throws IOException {
		ByteBuf frame = allocator.buffer(INITIAL_SIZE, LENGTH_SIZE + MAX_LENGTH);
		try {
			frame.writeInt(0);
			ValueWriter writer = new ValueWriter(new ByteBufOutputStream(frame));
			writer.writeByte(FORMAT);
			writer.writeObject(message);
			frame.setInt(0, frame.readableBytes() - LENGTH_SIZE);
			return frame.retain();
		}
		catch (IndexOutOfBoundsException ex) {
			throw new IOException("A gossip message is longer than %d bytes".formatted(MAX_LENGTH), ex);
		}
		finally {
			frame.release();
		}
	}

	/**
	 * Decode a message.
	 * @param content the frame without its length
	 * @throws MalformedMessageException if the frame is not a valid message
	 */
	static Message decode(ByteBuf content) throws MalformedMessageException {
		return decode(content, new ValueReader(content, null));
	}

	/**
	 * Decode a message with a reader for the same content.
	 * @param content the frame without its length
	 * @throws MalformedMessageException if the frame is not a valid message
	 */
	static Message decode(ByteBuf content, ValueReader reader) throws MalformedMessageException {
		try {
			int format = content.readUnsignedByte();
			if (format != FORMAT) {
				throw new MalformedMessageException("unknown format " + format);
			}
			Message message = (Message) reader.readObject();
			if (message == null || content.isReadable()) {
				throw new MalformedMessageException("trailing bytes after the message");
			}
			return message;
		}
		catch (MalformedMessageException ex) {
			throw ex;
		}
		catch (IOException | ClassNotFoundException | RuntimeException ex) {
			throw new MalformedMessageException("not a gossip message", ex);
		}
	}

	/**
	 * Create the message that asks another node for all members it knows. It names only
	 * this node.
	 * @param self this node
	 * @param incarnation the incarnation of this node, which starts at 0
	 * @return the message
	 * @throws IOException never, as the message is well-formed
	 */
	public static Message sync(Member self, int incarnation) throws IOException {
		ByteBuf buffer = Unpooled.buffer();
		ValueWriter writer = writeHeaders(buffer, MembershipProtocolImpl.SYNC, self.address(), WireKind.SYNC);
		writer.writeInt(1);
		writer.writeByte(WireKind.RECORD.ordinal());
		writer.writeObject(self);
		writer.writeObject(MemberStatus.ALIVE);
		writer.writeInt(incarnation);
		// The engine's classes have no accessible constructors, but the decoder can
		// create them
		return decode(buffer);
	}

	/**
	 * Create a SYNC without records, so that its sender does not become a member.
	 * @param sender the address that gets the response
	 */
	static Message emptySync(String sender) throws IOException {
		ByteBuf buffer = Unpooled.buffer();
		writeHeaders(buffer, MembershipProtocolImpl.SYNC, sender, WireKind.SYNC).writeInt(0);
		return decode(buffer);
	}

	/**
	 * Create the message that asks another member for its metadata.
	 * @param sender the address that gets the response
	 */
	static Message metadataRequest(String sender, Member other) throws IOException {
		ByteBuf buffer = Unpooled.buffer();
		ValueWriter writer = writeHeaders(buffer, MetadataStoreImpl.GET_METADATA_REQ, sender,
				WireKind.METADATA_REQUEST);
		writer.writeObject(other);
		return decode(buffer);
	}

	/**
	 * Create a response to a metadata request.
	 */
	static Message metadataResponse(Member self, byte[] content) throws IOException {
		ByteBuf buffer = Unpooled.buffer();
		ValueWriter writer = writeHeaders(buffer, MetadataStoreImpl.GET_METADATA_RESP, self.address(),
				WireKind.METADATA_RESPONSE);
		writer.writeObject(self);
		writer.writeInt(content.length);
		writer.write(content);
		return decode(buffer);
	}

	/** Return the content of a response to a metadata request. */
	static InputStream content(Message response) throws IOException {
		ByteBuf buffer = Unpooled.buffer();
		new ValueWriter(new ByteBufOutputStream(buffer)) {

			@Override
			public void write(byte[] content) {
				// The content is the last field
				buffer.clear().writeBytes(content);
			}

		}.writeObject(response.data());
		return new ByteBufInputStream(buffer);
	}

	/** Write a message up to the content of its data. */
	private static ValueWriter writeHeaders(ByteBuf buffer, String qualifier, String sender, WireKind data)
			throws IOException {
		ValueWriter writer = new ValueWriter(new ByteBufOutputStream(buffer));
		writer.writeByte(FORMAT);
		writer.writeByte(WireKind.MESSAGE.ordinal());
		writer.writeInt(2);
		writer.writeUTF(Message.HEADER_QUALIFIER);
		writer.writeObject(qualifier);
		writer.writeUTF(Message.HEADER_SENDER);
		writer.writeObject(sender);
		writer.writeByte(data.ordinal());
		return writer;
	}

}
