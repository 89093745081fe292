package io.rpcnet.internal.security;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.security.RawCaller;
import io.rpcnet.security.TestIssuer;
import io.rpcnet.service.RpcExceptionMapper;
import io.rpcnet.service.RpcServerInterceptor;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for calls that a handler or method security refuses, and for the listeners that
 * are told.
 */
@Tag("slow")
class HandlerRejectionsTests {

	private static final List<RejectedCall> refused = new CopyOnWriteArrayList<>();

	private static TestIssuer issuer;

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withFixedMembership();

	private static ConfigurableApplicationContext server;

	private static RawCaller caller;

	@BeforeAll
	static void start() {
		issuer = new TestIssuer();
		nodes.join("vault", nodes.start(VaultApplication.class), Map.of(), "refusing.Vault");
		server = nodes.start(ShopApplication.class, issuer.settings());
		caller = RawCaller.connect(server, issuer.token("user"));
	}

	@AfterAll
	static void stop() {
		caller.close();
		issuer.close();
	}

	@BeforeEach
	void forget() {
		refused.clear();
	}

	@ParameterizedTest
	@CsvSource({ "preAuthorized,PERMISSION_DENIED", "denied,PERMISSION_DENIED", "unknown,UNAUTHENTICATED",
			"thrown,PERMISSION_DENIED", "mapped,PERMISSION_DENIED", "intercepted,UNAUTHENTICATED" })
	void whenAHandlerRejectsThenItIsToldOnceAndWithoutItsWords(String method, RpcStatus status) {
		String route = "refusing.Shop." + method;
		assertThat(caller.call(route, null, "")).isEqualTo(status.name());
		assertThat(refused).singleElement().satisfies((call) -> {
			assertThat(call.route()).isEqualTo(route);
			assertThat(call.caller().getName()).isEqualTo("alice");
			assertThat(((InetSocketAddress) call.peer()).getAddress().isLoopbackAddress()).isTrue();
			assertThat(call.status()).isEqualTo(status);
			assertThat(call.reason()).contains(route).doesNotContain("secret");
			assertThat(call.enforced()).isTrue();
		});
		assertThat(server.getBean(MeterRegistry.class)
			.get("rpc.refusals")
			.tags("service", "refusing.Shop", "method", method, "enforced", "true")
			.counter()
			.count()).isOne();
	}

	@Test
	void whenAStreamIsRejectedMidwayOrNobodyWaitsThenItIsTold() {
		assertThat(caller.stream("refusing.Shop.stream", null, "")).containsExactly("1", "PERMISSION_DENIED");
		assertThat(refused).extracting(RejectedCall::route).containsExactly("refusing.Shop.stream");
		caller.tell("refusing.Shop.oneway", null, "");
		Awaitility.await()
			.untilAsserted(() -> assertThat(refused).extracting(RejectedCall::route).contains("refusing.Shop.oneway"));
	}

	@Test
	void whenARuleRejectsThenItIsToldOnce() {
		assertThat(caller.call("refusing.Shop.ruled", null, "")).isEqualTo("PERMISSION_DENIED");
		assertThat(refused).singleElement()
			.satisfies((call) -> assertThat(call.reason()).contains("the permission 'admin'"));
	}

	@Test
	void whenAnotherNodeRejectsTheHandlerThenItsCallerIsNotRejected() {
		assertThat(caller.call("refusing.Shop.nested", null, "")).isEqualTo("PERMISSION_DENIED");
		assertThat(caller.call("refusing.Shop.nestedLater", null, "")).isEqualTo("PERMISSION_DENIED");
		assertThat(caller.call("refusing.Shop.broken", null, "")).isEqualTo("INTERNAL");
		assertThat(refused).isEmpty();
	}

	@RpcContract(name = "refusing.Vault")
	interface Vault {

		Mono<Integer> open();

	}

	@RpcService
	static class VaultService implements Vault {

		@Override
		public Mono<Integer> open() {
			return Mono.error(new RpcException(RpcStatus.PERMISSION_DENIED, "Not for the shop."));
		}

	}

	@RpcContract(name = "refusing.Shop")
	interface Shop {

		int preAuthorized();

		int denied();

		Mono<Integer> unknown();

		Mono<Integer> thrown();

		int mapped();

		int intercepted();

		Flux<Integer> stream();

		@RpcMethod(oneway = true)
		void oneway();

		@RequiresPermission("admin")
		int ruled();

		int nested();

		Mono<Integer> nestedLater();

		int broken();

	}

	@RpcService
	static class ShopService implements Shop {

		private final Vault vault;

		ShopService(Vault vault) {
			this.vault = vault;
		}

		@Override
		@PreAuthorize("hasAuthority('admin')")
		public int preAuthorized() {
			return 1;
		}

		@Override
		public int denied() {
			throw new AccessDeniedException("secret");
		}

		@Override
		public Mono<Integer> unknown() {
			return Mono.error(new BadCredentialsException("secret"));
		}

		@Override
		public Mono<Integer> thrown() {
			throw new RpcException(RpcStatus.PERMISSION_DENIED, "secret");
		}

		@Override
		public int mapped() {
			throw new UnsupportedOperationException("secret");
		}

		@Override
		public int intercepted() {
			return 1;
		}

		@Override
		public Flux<Integer> stream() {
			return Flux.just(1).concatWith(Mono.error(new AccessDeniedException("secret")));
		}

		@Override
		public void oneway() {
			throw new AccessDeniedException("secret");
		}

		@Override
		public int ruled() {
			return 1;
		}

		@Override
		public int nested() {
			return this.vault.open().block();
		}

		@Override
		public Mono<Integer> nestedLater() {
			return this.vault.open();
		}

		@Override
		public int broken() {
			throw new IllegalStateException("secret");
		}

	}

	@EnableAutoConfiguration
	@Import(VaultService.class)
	static class VaultApplication {

	}

	@EnableAutoConfiguration
	@EnableMethodSecurity
	@ImportRpcClients(types = Vault.class)
	@Import(ShopService.class)
	static class ShopApplication {

		@Bean
		RejectedCallListener refusals() {
			return refused::add;
		}

		@Bean
		RpcExceptionMapper mapper() {
			return (ex) -> (ex instanceof UnsupportedOperationException)
					? new RpcException(RpcStatus.PERMISSION_DENIED, "secret") : null;
		}

		@Bean
		RpcServerInterceptor interceptor() {
			return (call, chain) -> call.route().endsWith(".intercepted")
					? Flux.error(new RpcException(RpcStatus.UNAUTHENTICATED, "secret")) : chain.proceed();
		}

	}

}
