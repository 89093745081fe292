package io.rpcnet.internal.balancer;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcException;
import io.rpcnet.TestCertificates;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/** Tests for how a client identifies the server at a fixed address. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class CalledServerTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withTls();

	private static final TestCertificates authority = new TestCertificates();

	private static ConfigurableApplicationContext server;

	@BeforeAll
	static void start() throws Exception {
		server = startServer();
	}

	private static ConfigurableApplicationContext startServer() throws Exception {
		return nodes.start(FixedAddressTests.ServerApplication.class,
				nodes.certificate(authority, authority.named("shop.example.com")), "--test.name=shop",
				"--rpcnet.cluster.enabled=false");
	}

	@Test
	void whenItHasAnExpectedNameThenItIsCalled() throws Exception {
		assertThat(call("--rpcnet.client.ssl.peer-identities=localhost,*.example.com")).isEqualTo("shop");
	}

	@Test
	void whenItHasNoExpectedNameThenCallAndLogSayWhoItIs(CapturedOutput output) {
		String found = "'rpcnet.client.ssl.peer-identities'";
		assertThatExceptionOfType(RpcException.class)
			.isThrownBy(() -> call("--rpcnet.client.ssl.peer-identities=*.shop.example.com"))
			.withMessageContainingAll("[DNS:shop.example.com]", found, "[*.shop.example.com]");
		assertThat(output).containsOnlyOnce(found)
			.containsSubsequence("[DNS:shop.example.com]", found, "[*.shop.example.com]");
	}

	@Test
	void whenItsClockIsBehindThenBothSidesSayToCompareTheClocks(CapturedOutput output) throws Exception {
		List<String> arguments = new ArrayList<>(
				List.of("--rpcnet.client.ssl.bundle=later", "--rpcnet.client.ssl.verify-host-names=false"));
		for (String property : authority.write(nodes.newDirectory(), "later", authority.notYetValid("client"))) {
			arguments.add("--" + property);
		}
		// The shared one may have warned of another client a moment ago
		try (ConfigurableApplicationContext other = startServer()) {
			assertThatExceptionOfType(RpcException.class)
				.isThrownBy(() -> callAt(other, arguments.toArray(String[]::new)))
				.withMessageContainingAll("not valid yet", "check the clocks");
			await().atMost(SOON)
				.untilAsserted(() -> assertThat(output)
					.contains("it has a certificate that is not valid yet: check the clocks"));
		}
	}

	private static String call(String... arguments) throws Exception {
		return callAt(server, arguments);
	}

	private static String callAt(ConfigurableApplicationContext called, String... arguments) throws Exception {
		List<String> all = new ArrayList<>(List.of(arguments));
		all.add("--rpcnet.client.contracts.test-named.addresses=127.0.0.1:" + port(called));
		all.add("--rpcnet.client.contracts.test-named.wait-for-worker=5s");
		try (ConfigurableApplicationContext client = nodes.start(FixedAddressTests.ClientApplication.class,
				nodes.certificate(authority, authority.named("shop.example.com")), all.toArray(String[]::new))) {
			return client.getBean(FixedAddressTests.Named.class).name().block(SOON);
		}
	}

	private static String port(ConfigurableApplicationContext called) {
		return called.getEnvironment().getProperty("local.rpcnet.server.port");
	}

}
