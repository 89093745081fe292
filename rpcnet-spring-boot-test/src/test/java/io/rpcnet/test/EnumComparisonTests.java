package io.rpcnet.test;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link EnumComparison}.
 */
class EnumComparisonTests {

	@Test
	void newConstantFailsOnlyInAResponseEvenIfTheDefaultIsAddedWithIt() {
		enum State {

			OPEN

		}
		interface Before {

			State next(State state);

		}
		assertThat(Descriptions.compare(Before.class, Grown.class).breaking()).containsExactly(
				"Shop v1: the result of 'next' can now be 'PAID', so callers of 'next' cannot read it until they have this constant or a @JsonEnumDefaultValue.");
	}

	@Test
	void newConstantPassesIfCallersHaveADefault() {
		enum State {

			@JsonEnumDefaultValue
			OPEN

		}
		interface Before {

			State next(State state);

		}
		assertThat(Descriptions.compare(Before.class, Grown.class))
			.isEqualTo(new ContractComparison.Result(List.of(), List.of()));
	}

	interface Grown {

		State next(State state);

		enum State {

			@JsonEnumDefaultValue
			OPEN, PAID

		}

	}

}
