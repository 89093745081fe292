package io.rpcnet.internal.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.netty.handler.codec.dns.DnsResponseCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link UncachedNameResolver}.
 */
class UncachedNameResolverTests {

	private static final String NAME = "seed.rpcnet.invalid";

	private final TestNameServer server = new TestNameServer();

	private final TestNameServer second = new TestNameServer();

	@TempDir
	private Path directory;

	@AfterEach
	void stop() {
		this.server.close();
		this.second.close();
	}

	@Test
	void nameThatAppearsIsFoundThoughTheJvmKeepsThatItIsUnknown() throws Exception {
		try (AddressResolver resolver = new AddressResolver(this.server.resolver())) {
			HostAndPort seed = new HostAndPort(NAME, 7946);
			assertThatThrownBy(() -> resolver.resolve(seed).get(1, TimeUnit.MINUTES)).hasMessageContaining(NAME);
			this.server.set(NAME, "127.0.0.7");
			assertThat(resolver.resolve(seed).get(1, TimeUnit.MINUTES))
				.containsExactly(new InetSocketAddress("127.0.0.7", 7946));
		}
	}

	@Test
	void whenTheResponseIsTruncatedThenAllAddressesAreFoundOverTcp() throws Exception {
		String[] addresses = IntStream.range(0, 1000)
			.mapToObj((i) -> "127.1.%d.%d".formatted(i / 250, i % 250 + 1))
			.toArray(String[]::new);
		this.server.set(NAME, addresses);
		assertThat(this.server.resolver().find(NAME)).extracting(InetAddress::getHostAddress)
			.containsExactlyInAnyOrder(addresses);
	}

	@Test
	void whenTheNameHasNoAddressesThenTheLookupFails() {
		this.server.set(NAME);
		assertThatExceptionOfType(UnknownHostException.class).isThrownBy(() -> this.server.resolver().find(NAME));
	}

	@Test
	@Tag("slow")
	void whenTheServerIsUnresponsiveThenTheFailureReportsATimeout() {
		this.server.stopResponding();
		assertThatExceptionOfType(UnknownHostException.class).isThrownBy(() -> this.server.resolver().find(NAME))
			.withMessageContaining("timed out");
	}

	@Test
	void nextServerIsNotAskedAfterNxdomain() throws Exception {
		Path resolvConf = createResolvConf();
		assertThatExceptionOfType(UnknownHostException.class).isThrownBy(() -> findNameOfSecondServer(resolvConf))
			.withMessageContaining("NXDOMAIN");
	}

	@Test
	void nextServerIsAskedIfItMayBelongToAnotherNetwork() throws Exception {
		assertThat(findNameOfSecondServer(this.directory.resolve("absent"))).hasSize(1);
	}

	@Test
	void nextServerIsAskedIfAnyQueryHasFailed() throws Exception {
		Path resolvConf = createResolvConf();
		for (DnsResponseCode code : List.of(DnsResponseCode.SERVFAIL, DnsResponseCode.REFUSED)) {
			this.server.failOnce(code);
			assertThat(findNameOfSecondServer(resolvConf)).hasSize(1);
		}
	}

	@Test
	@Tag("slow")
	void nextServerIsAskedAfterATimeout() throws Exception {
		this.server.stopResponding();
		assertThat(findNameOfSecondServer(createResolvConf())).hasSize(1);
	}

	private Path createResolvConf() throws IOException {
		return Files.createFile(this.directory.resolve("resolv.conf"));
	}

	private List<InetAddress> findNameOfSecondServer(Path resolvConf) throws UnknownHostException {
		this.second.set(NAME, "127.0.0.7");
		this.second.queryAfter(this.server);
		UncachedNameResolver both = this.second.resolver();
		return new UncachedNameResolver(both.eventLoop(), new NameServers(both.servers().provider(), resolvConf))
			.find(NAME);
	}

}
