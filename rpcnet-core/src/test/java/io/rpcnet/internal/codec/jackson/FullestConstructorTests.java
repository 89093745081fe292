package io.rpcnet.internal.codec.jackson;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.rpcnet.internal.codec.ComputingBeans.Account;
import io.rpcnet.internal.codec.Format;
import io.rpcnet.internal.codec.ImmutableSamples.Annotated;
import io.rpcnet.internal.codec.ImmutableSamples.Point;
import io.rpcnet.internal.codec.ImmutableSamples.Price;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link FullestConstructor}.
 */
class FullestConstructorTests {

	@ParameterizedTest
	@EnumSource
	void constructorWithAllPropertiesIsUsed(Format format) {
		Price received = (Price) format.roundTrip(Price.class, new Price("EUR", 5));
		assertThat(received).extracting(Price::getCurrency, Price::getCents).containsExactly("EUR", 5);
	}

	@ParameterizedTest
	@EnumSource
	void emptyConstructorIsNotUsedWhereItCannotSetTheFields(Format format) {
		Point received = (Point) format.roundTrip(Point.class, new Point(1, 2));
		assertThat(received).extracting(Point::getX, Point::getY).containsExactly(1, 2);
	}

	@ParameterizedTest
	@EnumSource
	void classWithADefaultConstructorIsReadThroughIt(Format format) {
		Account sent = new Account("ada", "secret", 1, false);
		assertThat(format.roundTrip(Account.class, sent)).usingRecursiveComparison().isEqualTo(sent);
		assertThat(((Account) format.decode(Account.class, "{}")).active).isTrue();
	}

	@ParameterizedTest
	@EnumSource
	void flagWithoutASetterArrivesThroughTheDefaultConstructor(Format format) {
		assertThat(((Flagged) format.roundTrip(Flagged.class, new Flagged(true))).isOpen()).isTrue();
	}

	@ParameterizedTest
	@EnumSource
	void annotationTakesPrecedence(Format format) {
		assertThat(((Annotated) format.decode(Annotated.class, "{\"name\": \"a\"}")).getName()).isEqualTo("a!");
	}

	public static class Flagged {

		private boolean isOpen;

		protected Flagged() {
		}

		Flagged(boolean isOpen) {
			this.isOpen = isOpen;
		}

		public boolean isOpen() {
			return this.isOpen;
		}

	}

}
