package io.rpcnet.internal.codec;

import java.sql.Date;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.bean.BeanSerializerBase;
import tools.jackson.databind.ser.std.ToStringSerializer;

import io.rpcnet.internal.codec.jackson.PayloadModule;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an application's Jackson module takes precedence over {@link PayloadModule}.
 */
class ApplicationModuleTests {

	private static final Set<String> SECRET = Set.of("secret");

	@Test
	void moduleHidesAFieldOfBeansAndSimpleRecords() {
		JacksonPayloadCodec cbor = cbor(new SimpleModule().setSerializerModifier(new Hiding()));
		for (Object user : List.of(new User(), new Login("Ada", "1234"))) {
			assertThat(Format.CBOR.tree(cbor.value(user.getClass()).encode(user))).hasToString("{\"name\":\"Ada\"}");
			assertThat(Format.JSON.tree(cbor.asJson().value(user.getClass()).encode(user))).hasSize(1);
		}
	}

	@Test
	void moduleSeesBeanDeserializers() {
		JacksonPayloadCodec cbor = cbor(new SimpleModule().setDeserializerModifier(new Ignoring()));
		assertThat(((User) cbor.value(User.class).decode(Format.CBOR.parse("{\"secret\": \"new\"}"))).secret)
			.isEqualTo("1234");
	}

	@Test
	void serializerOfAModuleReplacesTheBuiltInOne() {
		JacksonPayloadCodec cbor = cbor(new SimpleModule().addSerializer(UUID.class, ToStringSerializer.instance)
			.addSerializer(Date.class, ToStringSerializer.instance));
		for (Object value : List.of(new UUID(1, 2), Date.valueOf("2026-12-24"))) {
			assertThat(Format.CBOR.tree(cbor.value(value.getClass()).encode(value)).asString())
				.isEqualTo(value.toString());
		}
	}

	private static JacksonPayloadCodec cbor(JacksonModule module) {
		return JacksonPayloadCodec.cbor(List.of(module), ApplicationJackson.none());
	}

	public static class User {

		public String name = "Ada";

		public String secret = "1234";

	}

	record Login(String name, String secret) {

	}

	private static final class Hiding extends ValueSerializerModifier {

		private static final long serialVersionUID = 1L;

		@Override
		public ValueSerializer<?> modifySerializer(SerializationConfig config, BeanDescription.Supplier description,
				ValueSerializer<?> serializer) {
			return (serializer instanceof BeanSerializerBase bean) ? bean.withIgnoredProperties(SECRET) : serializer;
		}

	}

	private static final class Ignoring extends ValueDeserializerModifier {

		private static final long serialVersionUID = 1L;

		@Override
		public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config,
				BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
			return (deserializer instanceof BeanDeserializerBase bean) ? bean.withByNameInclusion(SECRET, null)
					: deserializer;
		}

	}

}
