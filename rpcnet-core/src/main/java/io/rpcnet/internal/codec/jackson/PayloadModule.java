package io.rpcnet.internal.codec.jackson;

import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.deser.std.StdScalarDeserializer;
import tools.jackson.databind.ext.jdk8.OptionalDoubleDeserializer;
import tools.jackson.databind.ext.jdk8.OptionalIntDeserializer;
import tools.jackson.databind.ext.jdk8.OptionalLongDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.StdScalarSerializer;

import io.rpcnet.internal.codec.jackson.support.Libraries;
import io.rpcnet.internal.codec.jackson.support.PrimitiveParameters;
import io.rpcnet.internal.codec.jackson.time.ExactTimes;
import io.rpcnet.internal.codec.jackson.time.LegacyTimeDeserializers;
import io.rpcnet.internal.codec.jackson.time.LegacyTimeSerializers;

/**
 * Adds generic sealed types, and Netty buffers inside other values. Such a buffer is
 * binary data like a {@code byte[]}: copied, and never released.
 */
public final class PayloadModule extends SimpleModule {

	private static final boolean PROTOBUF_PRESENT = ClassUtils.isPresent("com.google.protobuf.MessageLite",
			PayloadModule.class.getClassLoader());

	PayloadModule() {
		super("RpcNet payloads");
		addSerializer(new Serializer());
		addDeserializer(ByteBuf.class, new Deserializer());
		ExactTimes.addTo(this);
		// Jackson applies modifiers to these only if a module provides them
		addDeserializer(OptionalInt.class, new OptionalIntDeserializer());
		addDeserializer(OptionalLong.class, new OptionalLongDeserializer());
		addDeserializer(OptionalDouble.class, new OptionalDoubleDeserializer());
	}

	/** Return whether a class belongs to the JDK, to Jackson or to this module. */
	public static boolean isStandard(Class<?> type) {
		return Libraries.contain(type) || type.getName().startsWith(PayloadModule.class.getPackageName() + ".");
	}

	@Override
	public void setupModule(SetupContext context) {
		// Added first, so that it wraps what all other modifiers return
		context.addSerializerModifier(new UndeclaredClasses());
		new OrderedCollections().addTo(context);
		super.setupModule(context);
		context.addSerializers(new SealedSerializers());
		context.addDeserializerModifier(new GetterOnlyCollections());
		context.addSerializerModifier(new OmittedValues());
		LegacyTimeSerializers.addTo(context);
		context.addDeserializerModifier(new LegacyTimeDeserializers());
		context.addDeserializerModifier(new Projections());
		context.addDeserializerModifier(new NumberRanges());
		context.addDeserializerModifier(new PrimitiveParameters());
		new FileTypes().addTo(context);
		if (PageSizes.SPRING_DATA_PRESENT) {
			new SpringDataTypes().addTo(context);
		}
		if (PROTOBUF_PRESENT) {
			ProtobufTypes.addTo(context);
		}
	}

	private static final class Serializer extends StdScalarSerializer<ByteBuf> {

		private Serializer() {
			super(ByteBuf.class);
		}

		@Override
		public void serialize(ByteBuf value, JsonGenerator generator, SerializationContext context) {
			generator.writeBinary(ByteBufUtil.getBytes(value, value.readerIndex(), value.readableBytes(), false));
		}

	}

	private static final class Deserializer extends StdScalarDeserializer<ByteBuf> {

		private Deserializer() {
			super(ByteBuf.class);
		}

		@Override
		public ByteBuf deserialize(JsonParser parser, DeserializationContext context) {
			return Unpooled.wrappedBuffer(parser.getBinaryValue(context.getBase64Variant()));
		}

	}

}
