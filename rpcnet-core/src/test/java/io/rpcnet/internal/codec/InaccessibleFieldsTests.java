package io.rpcnet.internal.codec;

import java.util.ArrayList;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link InaccessibleFields}.
 */
@ExtendWith(OutputCaptureExtension.class)
class InaccessibleFieldsTests {

	@ParameterizedTest
	@ValueSource(classes = { Cart.class, InheritingCart.class, ConstructedCart.class })
	void fieldWithoutAccessorsIsNamed(Class<?> type, CapturedOutput output) {
		LostContentTests.check(type);
		assertThat(output).containsOnlyOnce("arrive without 'lines', because there is neither a getter nor a setter");
	}

	@ParameterizedTest
	@ValueSource(classes = { Decided.class, IgnoringCart.class, Price.class })
	void fieldThatIsSentExcludedOrComputedIsNotNamed(Class<?> type, CapturedOutput output) {
		LostContentTests.check(type);
		assertThat(output).doesNotContain("arrive");
	}

	public static class Cart {

		public String id;

		private final List<String> lines = new ArrayList<>();

		public List<String> lines() {
			return this.lines;
		}

	}

	public static class InheritingCart extends Cart {

	}

	public static class ConstructedCart extends Cart {

		ConstructedCart(@JsonProperty("id") String id) {
			this.id = id;
		}

	}

	@JsonIgnoreProperties("lines")
	public static class IgnoringCart extends Cart {

	}

	public static class Decided {

		@JsonProperty
		private String sent;

		@JsonIgnore
		private String ignored;

		private transient String cached;

	}

	public static class Price {

		public final int euros;

		private final int cents;

		Price(@JsonProperty("euros") int euros) {
			this.euros = euros;
			this.cents = 100 * euros;
		}

	}

}
