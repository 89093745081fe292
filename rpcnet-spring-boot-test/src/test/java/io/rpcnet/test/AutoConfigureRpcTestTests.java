package io.rpcnet.test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.assertj.core.api.ThrowableAssertAlternative;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import reactor.test.StepVerifier;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.RpcClient;
import io.rpcnet.test.OrdersApplication.NewOrders;
import io.rpcnet.test.OrdersApplication.Order;
import io.rpcnet.test.OrdersApplication.Orders;
import io.rpcnet.test.OrdersApplication.Parcels;
import io.rpcnet.test.OrdersApplication.Stock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.BDDMockito.given;

/**
 * Tests for {@link AutoConfigureRpcTest}.
 */
@SpringBootTest
@AutoConfigureRpcTest
class AutoConfigureRpcTestTests {

	private static final Pattern SOCKET = Pattern.compile("socket:\\[(\\d+)]");

	@RpcClient
	private Orders orders;

	@MockitoBean
	private Stock stock;

	@Test
	@WithRpcCaller
	void clientCallsTheServiceOfTheSameContext() {
		assertThat(this.orders.find("o-1").block()).isEqualTo(new Order("o-1", 3));
		StepVerifier.create(this.orders.latest(1000)).expectNextCount(1000).verifyComplete();
	}

	@Test
	@WithRpcCaller
	void largePayloadsArriveWhole() {
		byte[] image = new byte[3_000_000];
		image[image.length - 1] = 7;
		assertThat(this.orders.label(image)).isEqualTo(image);
	}

	@Test
	void callersAreAnonymousAndAreToldOfTheAnnotation() {
		assertStatus(RpcStatus.UNAUTHENTICATED).withMessageContaining("@WithRpcCaller");
	}

	@Test
	@WithRpcCaller(permissions = "orders:read")
	void whenCallerHasOtherPermissionsThenCallIsRejected() {
		assertStatus(RpcStatus.PERMISSION_DENIED);
	}

	private ThrowableAssertAlternative<RpcException> assertStatus(RpcStatus status) {
		return assertThatExceptionOfType(RpcException.class)
			.isThrownBy(() -> this.orders.place(new Order("o-2", 1)).block())
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(status));
	}

	@Test
	@WithRpcCaller(name = "ada", permissions = "orders:write")
	void handlerSeesTheNamedCaller() {
		assertThat(this.orders.place(new Order("o-2", 1)).block()).isEqualTo("o-2 for ada");
	}

	@Test
	void clientOfAnotherApplicationCanBeMocked() {
		given(this.stock.count("tea")).willReturn(3);
		assertThat(this.stock.count("tea")).isEqualTo(3);
	}

	// With the settings of the application, a call waits an hour for a node
	@Test
	void whenNothingExportsTheContractThenSaysAtOnceWhatToDo(@Autowired Parcels parcels,
			@Autowired NewOrders newOrders) {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> parcels.send("o-1").block())
			.withMessageStartingWith(
					"No service in this test exports 'shop.Parcels'. Mock its client with @MockitoBean.")
			.withMessageContaining("@MockitoSpyBean");
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> newOrders.find("o-1").block())
			.withMessageContaining("in version [1]")
			.withMessageContaining("calls version 2");
	}

	@Test
	@EnabledOnOs(OS.LINUX)
	@WithRpcCaller
	void noSocketIsOpen() throws IOException {
		this.orders.find("o-1").block();
		Set<String> own;
		try (Stream<Path> files = Files.list(Path.of("/proc/self/fd"))) {
			own = files.map(AutoConfigureRpcTestTests::target)
				.flatMap((target) -> SOCKET.matcher(target).results())
				.map((MatchResult socket) -> socket.group(1))
				.collect(Collectors.toSet());
		}
		for (String protocol : List.of("tcp", "tcp6", "udp", "udp6")) {
			assertThat(Files.readAllLines(Path.of("/proc/self/net", protocol)))
				.noneMatch((line) -> own.contains(line.trim().split("\\s+")[9]));
		}
	}

	private static String target(Path file) {
		try {
			return Files.readSymbolicLink(file).toString();
		}
		catch (IOException ex) {
			// The one that lists the others is closed
			return "";
		}
	}

}
