package io.rpcnet.internal.http.catalog;

import java.time.Duration;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.util.unit.DataSize;

import io.rpcnet.TestProperties;
import io.rpcnet.http.HttpProperties;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link HttpSettings}.
 */
class HttpSettingsTests {

	@ParameterizedTest
	@CsvSource({ "path,/", "path,''", "path,rpc", "path,/a//b", "path,/rpc/**", "path,/{name}", "path,/a/..",
			"read-timeout,0", "read-timeout,-1s", "heartbeat-interval,10us", "write-timeout,0",
			"headers.tenant,message/x.rpcnet.caller.v0", "headers.tenant,no type" })
	void invalidPropertyIsNamed(String key, String value) {
		HttpProperties properties = TestProperties.bind(HttpProperties.class, "rpcnet.http." + key + "=" + value);
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class)
			.isThrownBy(() -> HttpSettings.of(properties, DataSize.ofMegabytes(1), () -> Duration.ofSeconds(1)))
			.withMessageContaining("rpcnet.http." + key);
	}

}
