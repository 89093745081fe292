package io.rpcnet.internal.net;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.netty.resolver.dns.SequentialDnsServerAddressStreamProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link NameServers}. They send no query.
 */
class NameServersTests {

	@TempDir
	private Path directory;

	@ParameterizedTest
	@ValueSource(strings = { "", "search example.com", "# nameserver 8.8.8.8" })
	void whenNoServerIsConfiguredThenThePublicOnesOfNettyAreNotUsed(String content) throws IOException {
		Files.writeString(this.directory.resolve("resolv.conf"), content);
		assertThat(serversIfNettyReturns("8.8.8.8", "8.8.4.4")).isEmpty();
		assertThat(serversIfNettyReturns("2001:4860:4860::8888", "2001:4860:4860::8844")).isEmpty();
	}

	@Test
	void publicServersAreUsedIfTheyAreConfigured() throws IOException {
		Files.writeString(this.directory.resolve("resolv.conf"), "nameserver\t8.8.8.8\r\nnameserver 8.8.4.4\r\n");
		assertThat(serversIfNettyReturns("8.8.8.8", "8.8.4.4")).hasSize(2);
	}

	@Test
	void withoutTheFileOnlyServersFromOtherSourcesAreUsed() {
		assertThat(serversIfNettyReturns("8.8.8.8", "8.8.4.4")).isEmpty();
		assertThat(serversIfNettyReturns("127.0.0.53")).hasSize(1);
	}

	private List<InetSocketAddress> serversIfNettyReturns(String... addresses) {
		List<InetSocketAddress> servers = Stream.of(addresses)
			.map((address) -> new InetSocketAddress(address, 53))
			.toList();
		return new NameServers(() -> new SequentialDnsServerAddressStreamProvider(servers),
				this.directory.resolve("resolv.conf"))
			.of("orders");
	}

}
