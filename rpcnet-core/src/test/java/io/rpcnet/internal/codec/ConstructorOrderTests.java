package io.rpcnet.internal.codec;

import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.netty.buffer.ByteBufUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.codec.TwoConstructors.Address;
import io.rpcnet.internal.codec.TwoConstructors.Point;
import io.rpcnet.internal.codec.TwoConstructors.Renamed;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a class with a no-argument constructor and another one keeps the order of
 * properties that Jackson gives it.
 */
class ConstructorOrderTests {

	@ParameterizedTest
	@MethodSource("points")
	void arrayHasTheOrderOfJackson(Object point) {
		assertThat(Format.CBOR.tree(point.getClass(), point)).hasToString(new JsonMapper().writeValueAsString(point));
	}

	@ParameterizedTest
	@MethodSource("points")
	void arrayIsReadInTheOrderInWhichItIsWritten(Object point) {
		assertThat(Format.CBOR.roundTrip(point.getClass(), point)).usingRecursiveComparison().isEqualTo(point);
	}

	static Stream<Object> points() {
		return Stream.of(new Point(13, 52), new Renamed(13, 52, 7));
	}

	@Test
	void longitudeIsFirst() {
		assertThat(Format.CBOR.tree(Point.class, new Point(13, 52))).hasToString("[13,52,34]");
	}

	@Test
	void mixInChangesTheOrderOnlyForItsMapper() {
		ValueCodec mixed = Format.cbor((mapper) -> mapper.addMixIn(Point.class, AltitudeFirst.class))
			.value(Point.class);
		assertThat(ByteBufUtil.getBytes(mixed.encode(new Point(13, 52)))).containsSequence(34, 13);
		assertThat(Format.CBOR.tree(Point.class, new Point(13, 52))).hasToString("[13,52,34]");
	}

	@ParameterizedTest
	@EnumSource
	void settersRunInTheOrderOfTheConstructor(Format format) {
		Address address = new Address("Germany", "Berlin");
		assertThat(format.roundTrip(Address.class, address)).usingRecursiveComparison().isEqualTo(address);
	}

	@JsonPropertyOrder("altitude")
	interface AltitudeFirst {

	}

}
