package io.rpcnet.internal.operations.endpoint;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link WebAccess}.
 */
class WebAccessTests {

	@ParameterizedTest
	@CsvSource({ "management.server.port, 9090, true", "management.server.port, 8080, false",
			"management.endpoints.access.default, UNRESTRICTED, true",
			"management.endpoints.access.max-permitted, UNRESTRICTED, false", "server.address, 127.0.0.1, false" })
	void actionsNeedASeparatePortOrAnAccessLevel(String property, String value, boolean allowed) {
		WebAccess access = WebAccess.of(new MockEnvironment().withProperty(property, value));
		assertThat(access.rejection() == null).isEqualTo(allowed);
	}

}
