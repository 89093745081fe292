package io.rpcnet.internal.codec.jackson;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.rpcnet.internal.codec.Format;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link FieldNames}.
 */
class FieldNamesTests {

	@ParameterizedTest
	@EnumSource
	void propertyThatBeginsWithASingleSmallLetterArrives(Format format) {
		Rate rate = new Rate();
		rate.setvRate(19);
		rate.setaFlag(true);
		Rate received = (Rate) format.roundTrip(Rate.class, rate);
		assertThat(received.getvRate()).isEqualTo(19);
		assertThat(received.isaFlag()).isTrue();
	}

	@ParameterizedTest
	@EnumSource
	void otherMethodsAreNoGetters(Format format) {
		assertThat(format.tree(Rate.class, new Rate()).propertyNames()).containsExactlyInAnyOrder("aFlag", "vRate");
	}

	public static class Rate {

		private int vRate;

		private boolean aFlag;

		public int getvRate() {
			return this.vRate;
		}

		public void setvRate(int vRate) {
			this.vRate = vRate;
		}

		public boolean isaFlag() {
			return this.aFlag;
		}

		public void setaFlag(boolean aFlag) {
			this.aFlag = aFlag;
		}

		public String getaway() {
			throw new IllegalStateException("This is no getter");
		}

	}

}
