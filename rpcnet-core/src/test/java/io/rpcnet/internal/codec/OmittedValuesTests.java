package io.rpcnet.internal.codec;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.netty.buffer.ByteBufUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.dataformat.cbor.CBORMapper;

import io.rpcnet.internal.codec.jackson.OmittedValues;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link OmittedValues}.
 */
class OmittedValuesTests {

	private static final Tags EMPTY = new Tags("", List.of(), new UUID(0, 0), null);

	@ParameterizedTest
	@EnumSource
	void emptyValuesArriveInEachShape(Format format) {
		Shapes shapes = new Shapes(EMPTY, EMPTY, EMPTY);
		assertThat(format.roundTrip(Shapes.class, shapes)).isEqualTo(shapes);
	}

	@Test
	void valuesReplaceTheInitialOnesAlsoForStockJackson() {
		Settings sent = new Settings();
		sent.name = null;
		sent.enabled = false;
		sent.limit = 0;
		byte[] bytes = ByteBufUtil.getBytes(Format.CBOR.value(Settings.class).encode(sent));
		assertThat(Format.CBOR.roundTrip(Settings.class, sent)).usingRecursiveComparison().isEqualTo(sent);
		assertThat(new CBORMapper().readValue(bytes, Settings.class)).usingRecursiveComparison().isEqualTo(sent);
	}

	@Test
	void nullThatANewObjectHasStaysOmitted() {
		assertThat(Format.CBOR.tree(Patch.class, new Patch())).hasToString("{}");
		assertThat(Format.CBOR.tree(Tags.class, EMPTY).has("note")).isFalse();
	}

	@Test
	void emptyOptionalIsNotConfusedWithNull() {
		Patch sent = new Patch();
		sent.email = Optional.empty();
		assertThat(((Patch) Format.CBOR.roundTrip(Patch.class, sent)).email).isEmpty();
	}

	@Test
	void whatAFilterOrASerializerOmitsStaysHidden() {
		assertThat(Format.CBOR.tree(Secrets.class, new Secrets("5f4d", "4711"))).hasToString("{}");
	}

	@Test
	void responseOverHttpFollowsTheAnnotation() {
		assertThat(Format.JSON.tree(Format.json().overHttp().value(Tags.class).encode(EMPTY))).hasToString("{}");
	}

	@JsonInclude(Include.NON_EMPTY)
	record Tags(String name, List<String> tags, UUID id, String note) {
	}

	record Shapes(Tags object, @JsonUnwrapped(prefix = "flat.") Tags flat,
			@JsonFormat(shape = JsonFormat.Shape.ARRAY) Tags row) {
	}

	@JsonInclude(Include.NON_NULL)
	public static class Settings {

		public String name = "initial";

		@JsonInclude(Include.NON_DEFAULT)
		public boolean enabled = true;

		@JsonInclude(Include.NON_DEFAULT)
		public Integer limit = 5;

	}

	@JsonInclude(Include.NON_ABSENT)
	public static class Patch {

		public Optional<String> email;

		public JsonNode extra;

		private String name;

		private String city;

		public String getName() {
			return this.name;
		}

		public void setName(String name) {
			this.name = Objects.requireNonNull(name);
		}

		public Optional<String> getCity() {
			return Optional.ofNullable(this.city);
		}

		public void setCity(String city) {
			this.city = Objects.requireNonNull(city);
		}

	}

	@JsonInclude(Include.NON_EMPTY)
	record Secrets(@JsonInclude(value = Include.CUSTOM, valueFilter = AnyValue.class) String hash,
			@JsonSerialize(using = AlwaysEmpty.class) String card) {
	}

	public static class AnyValue {

		@Override
		public boolean equals(Object other) {
			return true;
		}

		@Override
		public int hashCode() {
			return 0;
		}

	}

	public static class AlwaysEmpty extends ValueSerializer<String> {

		@Override
		public boolean isEmpty(SerializationContext context, String value) {
			return true;
		}

		@Override
		public void serialize(String value, JsonGenerator generator, SerializationContext context) {
			generator.writeString(value);
		}

	}

}
