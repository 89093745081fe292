package io.rpcnet.codec;

import java.lang.management.ManagementFactory;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.rpcnet.internal.codec.Format;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests how much memory the formats of Jackson keep after reading and writing a payload.
 */
class LargePayloadTests {

	private static final int LARGE = 8_000_000;

	@ParameterizedTest
	@EnumSource(Format.class)
	void textIsNotKept(Format format) {
		assertThat(keptOf(() -> roundTrip(format, "a".repeat(LARGE)))).isLessThan(LARGE);
	}

	@ParameterizedTest
	@Tag("slow")
	@EnumSource(Format.class)
	void namesAreNotKept(Format format) {
		assertThat(keptOf(() -> {
			for (int i = 0; i < LARGE / 10_000; i++) {
				roundTrip(format, Map.of(("name " + i).repeat(2000), i));
			}
		})).isLessThan(LARGE);
	}

	private static void roundTrip(Format format, Object value) {
		assertThat(format.roundTrip(Object.class, value)).isNotNull();
	}

	private static long keptOf(Runnable calls) {
		long before = reachable();
		calls.run();
		return reachable() - before;
	}

	private static long reachable() {
		System.gc();
		return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
	}

}
