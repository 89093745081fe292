package io.rpcnet.test;

import java.net.InetAddress;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link InMemoryLoops}.
 */
class InMemoryLoopsTests {

	@Test
	void dnsAddressIsOneServerWithoutALookup() throws Exception {
		try (InMemoryLoops loops = new InMemoryLoops()) {
			assertThat(loops.resolveAll("orders.invalid")).containsExactly(InetAddress.getLoopbackAddress());
		}
	}

}
