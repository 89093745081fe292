package io.rpcnet.internal.codec;

import java.sql.Date;
import java.sql.Time;
import java.sql.Timestamp;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.ObjectMapper;

import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.internal.contract.Contract;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link UnusableTypes}.
 */
class UnusableTypesTests {

	@ParameterizedTest
	@ValueSource(classes = { Date.class, Time.class, Timestamp.class })
	void jdbcTypesAreReadable(Class<?> type) {
		ObjectMapper mapper = PayloadCodecs.jsonMapper();
		assertThat(UnusableTypes.whyUnreadable(mapper, mapper.constructType(type))).isNull();
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void typeIsReportedOnceForEachContract(CapturedOutput output) {
		check(Tasks.class, Jobs.class);
		assertThat(output).containsOnlyOnce("Calls to 'Tasks.").containsOnlyOnce("Calls to 'Jobs.");
	}

	@Test
	void typesThatJacksonCannotWriteOrReadAreFound() {
		ObjectMapper mapper = PayloadCodecs.jsonMapper();
		assertThat(UnusableTypes.whyUnwritable(mapper, mapper.constructType(WithoutGetters.class)))
			.contains("has no getters");
		assertThat(UnusableTypes.whyUnreadable(mapper, mapper.constructType(Tasks.class))).isNotNull();
	}

	private static void check(Class<?>... contracts) {
		List<PayloadCodec> formats = PayloadCodecs.with(List.of());
		for (Class<?> contract : contracts) {
			Contract.of(contract).methods().forEach((method) -> new MethodCodecs(method, formats).check(method));
		}
	}

	static class WithoutGetters {

		private int size;

	}

	interface Tasks {

		void start(Runnable task);

		void stop(Runnable task);

	}

	interface Jobs extends Tasks {

	}

}
