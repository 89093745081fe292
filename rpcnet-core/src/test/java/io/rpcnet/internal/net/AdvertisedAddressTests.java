package io.rpcnet.internal.net;

import java.net.InetAddress;
import java.net.UnknownHostException;

import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link AdvertisedAddress}.
 */
@ExtendWith(OutputCaptureExtension.class)
class AdvertisedAddressTests {

	@ParameterizedTest
	@ValueSource(strings = { "node-1.example.com", "10.0.0.5", "2001:db8::1", "[2001:db8::1]", "fe80::1%eth0" })
	void hostIsANameOrAnAddress(String host) {
		assertThat(AdvertisedAddress.isHost(host)).isTrue();
	}

	@ParameterizedTest
	@ValueSource(strings = { "node-1:7945", "10.0.0.5:7945", "[2001:db8::1]:7945", "http://node-1", "node 1", "" })
	void hostHasNoPort(String host) {
		assertThat(AdvertisedAddress.isHost(host)).isFalse();
	}

	@ParameterizedTest
	@CsvSource({ "10.0.0.5, 127.0.0.1:7945", "10.0.0.5, localhost:7945", "2001:db8::1, [::1]:7945",
			"0.0.0.0, 0.0.0.0:7945", "127.0.0.1, [::]:7945" })
	void whenOthersWouldFindThemselvesThenWarns(String network, String advertised, CapturedOutput output)
			throws UnknownHostException {
		AdvertisedAddress.warnIfUnreachable(InetAddress.getByName(network), advertised, "rpcnet.server");
		assertThat(output).contains(advertised, "'rpcnet.server.advertised-address'");
	}

	@ParameterizedTest
	@CsvSource({ "10.0.0.5, 10.0.0.5:7945", "10.0.0.5, node-1:7945", "127.0.0.1, 127.0.0.1:7945",
			"0.0.0.0, localhost:7945" })
	void whenOthersMayFindThisNodeThenIsSilent(String network, String advertised, CapturedOutput output)
			throws UnknownHostException {
		AdvertisedAddress.warnIfUnreachable(InetAddress.getByName(network), advertised, "rpcnet.server");
		assertThat(output).doesNotContain("'rpcnet.server.advertised-address'");
	}

}
