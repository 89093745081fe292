package io.rpcnet.internal.codec;

import java.sql.Date;
import java.sql.Time;
import java.sql.Timestamp;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.ObjectMapper;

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

}
