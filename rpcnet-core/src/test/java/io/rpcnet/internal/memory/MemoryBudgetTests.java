package io.rpcnet.internal.memory;

import java.util.Collections;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.springframework.core.ParameterizedTypeReference;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.codec.Format;
import io.rpcnet.internal.memory.MemoryBudget.Reservation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link MemoryBudget}.
 */
class MemoryBudgetTests {

	private static final int HEAP = 16 * 1024 * 1024;

	/** What a map with one entry and its place in a list take. */
	private static final int MAP = 224;

	private static final ValueCodec maps = Format.CBOR
		.value(new ParameterizedTypeReference<List<Map<String, Integer>>>() {
		});

	private final MemoryBudget memory = new MemoryBudget(HEAP);

	@Test
	void quarterOfTheHeapFitsButNotTwice() {
		Reservation first = reserve(HEAP / 4);
		assertThat(reserve(HEAP / 4)).isNull();
		first.release();
		first.release();
		assertThat(this.memory.used()).isZero();
		assertThat(reserve(HEAP / 4)).isNotNull();
	}

	@Test
	void requestThatCanNeverFitIsNotRetryable() {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> reserve(HEAP / 2))
			.withMessageContainingAll("heap of 16 MB", "-Xmx")
			.matches((ex) -> ex.status() == RpcStatus.RESOURCE_EXHAUSTED && !ex.isRetryable());
		assertThat(this.memory.used()).isZero();
	}

	@Test
	void largeRequestsLeaveRoomForSmallOnes() {
		while (reserve(HEAP / 128) != null) {
			assertThat(this.memory.used()).isLessThanOrEqualTo(HEAP * 3 / 8);
		}
		for (int i = 0; i < 16; i++) {
			assertThat(reserve(HEAP / 300)).isNotNull();
		}
	}

	@Test
	void buffersAreReturnedAfterDecoding() {
		ValueCodec text = Format.JSON.value(String.class);
		Reservation reservation = this.memory.tryReserveValues(text, text.encode("x".repeat(HEAP / 8)));
		assertThat(this.memory.used()).isGreaterThan(HEAP / 4);
		reservation.decoded();
		assertThat(this.memory.used()).isLessThan(HEAP / 7);
	}

	private Reservation reserve(int decoded) {
		return this.memory.tryReserveValues(maps, maps.encode(Collections.nCopies(decoded / MAP, Map.of("a", 1))));
	}

}
