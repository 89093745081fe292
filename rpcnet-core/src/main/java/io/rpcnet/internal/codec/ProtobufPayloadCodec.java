package io.rpcnet.internal.codec;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.List;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.cbor.ChunkedOutput;
import io.rpcnet.internal.codec.jackson.ProtobufTypes;

/**
 * The protobuf format, for generated messages that are a whole payload. It is loaded only
 * if protobuf's classes are present.
 *
 * @see "Protocol Buffers, Encoding"
 */
final class ProtobufPayloadCodec implements DefaultFormat {

	/** False for the lite runtime. */
	private static final boolean DESCRIPTORS_PRESENT = ClassUtils.isPresent("com.google.protobuf.Message",
			ProtobufPayloadCodec.class.getClassLoader());

	static boolean isMessage(Class<?> type) {
		return MessageLite.class.isAssignableFrom(type);
	}

	@Override
	public String mimeType() {
		return PayloadCodecs.PROTOBUF;
	}

	@Override
	public ValueCodec value(Type type) {
		if (type instanceof Class<?> candidate && isMessage(candidate)
				&& !Modifier.isAbstract(candidate.getModifiers())) {
			return new MessageCodec(candidate.getSimpleName(), ProtobufTypes.defaultInstance(candidate));
		}
		throw new IllegalArgumentException("%s is not the class of a protobuf message".formatted(type.getTypeName()));
	}

	@Override
	public ValueCodec array(List<Type> types) {
		throw new IllegalArgumentException(
				"protobuf cannot encode several parameters. Make one message the only parameter, or send the values "
						+ "before a stream as its first item");
	}

	/**
	 * Encodes and decodes one type of message. Protobuf limits the nesting depth.
	 *
	 * @param name the name of the type in error messages
	 * @param type the default instance of the type
	 */
	private record MessageCodec(String name, MessageLite type) implements ValueCodec, DecodedSize.Estimator {

		@Override
		public ByteBuf encode(@Nullable Object value) {
			if (value == null) {
				throw new RpcException(RpcStatus.INTERNAL,
						"A protobuf %s cannot be null: send its default instance.".formatted(this.name));
			}
			MessageLite message = (MessageLite) value;
			if (message.getSerializedSize() <= ChunkedOutput.CHUNK) {
				return Unpooled.wrappedBuffer(message.toByteArray());
			}
			ChunkedOutput out = new ChunkedOutput(ChunkedOutput.CHUNK);
			try {
				message.writeTo(out);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
			return out.toBuffer();
		}

		@Override
		public Object decode(ByteBuf data) {
			Parser<? extends MessageLite> parser = this.type.getParserForType();
			try {
				return data.hasArray()
						? parser.parseFrom(data.array(), data.arrayOffset() + data.readerIndex(), data.readableBytes())
						: parser.parseFrom(new ByteBufInputStream(data.duplicate()));
			}
			catch (InvalidProtocolBufferException ex) {
				throw new RpcException(RpcStatus.INVALID_ARGUMENT, "The payload is not a valid %s in %s: %s"
					.formatted(this.name, PayloadCodecs.PROTOBUF, ex.getMessage()), ex);
			}
		}

		@Override
		public boolean canEstimate() {
			return DESCRIPTORS_PRESENT && this.type instanceof Message;
		}

		@Override
		public DecodedSize estimate(ByteBuf data, long limit) {
			return ProtobufScan.estimate(this.type, data, limit);
		}

		@Override
		public boolean readsEmpty() {
			return true;
		}

	}

}
