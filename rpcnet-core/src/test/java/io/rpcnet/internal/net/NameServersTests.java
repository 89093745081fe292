package io.rpcnet.internal.net;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.netty.resolver.dns.DefaultDnsServerAddressStreamProvider;
import io.netty.resolver.dns.SequentialDnsServerAddressStreamProvider;
import io.netty.util.NetUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.asm.ClassReader;

import io.rpcnet.StringConstants;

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

	// Netty returns them only on a machine without name servers, so read its class file
	@Test
	void eachFallbackOfThisVersionOfNettyIsRecognized() throws IOException {
		List<String> strings = StringConstants
			.of(new ClassReader(DefaultDnsServerAddressStreamProvider.class.getName()));
		String[] ipv4 = strings.stream().filter(NetUtil::isValidIpV4Address).toArray(String[]::new);
		String[] ipv6 = strings.stream().filter(NetUtil::isValidIpV6Address).toArray(String[]::new);
		assertThat(List.of(ipv4, ipv6))
			.allMatch((servers) -> servers.length > 0 && serversIfNettyReturns(servers).isEmpty());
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
