package io.rpcnet.internal.log;

import java.lang.ref.WeakReference;
import java.net.InetSocketAddress;
import java.util.Map;

import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ContextSnapshot;
import io.micrometer.context.ContextSnapshotFactory;
import io.micrometer.context.integration.Slf4jThreadLocalAccessor;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import reactor.util.context.Context;

import io.rpcnet.CallLabels;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;
import io.rpcnet.internal.context.RpcContextAccessor;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link MdcAccessor}, with the snapshots that Reactor takes and restores.
 */
@SuppressWarnings("try")
class MdcAccessorTests {

	private final ContextRegistry registry = new ContextRegistry();

	private final ContextSnapshotFactory snapshots = ContextSnapshotFactory.builder()
		.contextRegistry(this.registry)
		.clearMissing(true)
		.build();

	private final RpcContext call = InternalRpcContext.incoming(new CallLabels("shop.Orders", "create", null, null),
			"id-1", Map.of(), new InetSocketAddress(0), null, false, 0);

	@BeforeEach
	void register() {
		this.registry.loadContextAccessors();
		this.registry.registerThreadLocalAccessor(new RpcContextAccessor());
		this.registry.registerThreadLocalAccessor("tenant", () -> MDC.get("tenant"),
				(tenant) -> MDC.put("tenant", tenant), () -> MDC.remove("tenant"));
		MdcAccessor.register(this.registry);
		MDC.clear();
	}

	@AfterEach
	void clear() {
		MDC.clear();
	}

	@Test
	void whenNoCallIsHandledThenOtherKeysStay() {
		MDC.put("traceId", "t-1");
		try (var scope = restore(Context.of("tenant", "acme"))) {
			assertThat(MDC.getCopyOfContextMap()).isEqualTo(Map.of("traceId", "t-1", "tenant", "acme"));
		}
		assertThat(MDC.getCopyOfContextMap()).isEqualTo(Map.of("traceId", "t-1"));
	}

	@Test
	void whenNoCallIsHandledThenNothingIsCaptured() {
		MDC.put("traceId", "t-1");
		assertThat(this.snapshots.captureAll().updateContext(Context.empty()).isEmpty()).isTrue();
	}

	@Test
	void whenContextHasKeysThenTheyAreAddedWhileItIsCurrent() {
		MDC.put("traceId", "t-1");
		MDC.put("user", "ada");
		try (var outer = restore(Context.of(Slf4jThreadLocalAccessor.KEY, Map.of("user", "bob", "order", "7")))) {
			assertThat(MDC.getCopyOfContextMap()).isEqualTo(Map.of("traceId", "t-1", "user", "bob", "order", "7"));
			try (var inner = restore(Context.empty())) {
				assertThat(MDC.getCopyOfContextMap()).isEqualTo(Map.of("traceId", "t-1", "user", "ada"));
			}
			assertThat(MDC.get("order")).isEqualTo("7");
		}
		assertThat(MDC.getCopyOfContextMap()).isEqualTo(Map.of("traceId", "t-1", "user", "ada"));
	}

	@Test
	void whenCallIsHandledThenItsWholeMdcIsCarried() {
		try (var scope = captureInCall(Map.of("order", "7")).setThreadLocals()) {
			assertThat(MDC.getCopyOfContextMap())
				.isEqualTo(Map.of("request_id", "id-1", "service", "shop.Orders", "method", "create", "order", "7"));
			MDC.put("forgotten", "by the handler");
		}
		assertThat(MDC.getCopyOfContextMap()).isNullOrEmpty();
	}

	@Test
	void whenContextIsNewerThanTheCapturedMdcThenItWins() {
		Context captured = captureInCall(Map.of("tenant", "old", "order", "7")).updateContext(Context.empty());
		try (var scope = restore(captured.put("tenant", "new"))) {
			assertThat(MDC.get("tenant")).isEqualTo("new");
			assertThat(MDC.get("order")).isEqualTo("7");
		}
		assertThat(MDC.getCopyOfContextMap()).isNullOrEmpty();
	}

	@Test
	void whenMdcIsCarriedFromTaskToTaskThenEarlierOnesAreForgotten() {
		ContextSnapshot last = captureInCall(Map.of("order", "7"));
		WeakReference<Object> first = new WeakReference<>(mdc(last));
		for (int i = 0; i < 3; i++) {
			try (var scope = last.setThreadLocals()) {
				last = this.snapshots.captureAll();
			}
		}
		Awaitility.await().untilAsserted(() -> {
			System.gc();
			assertThat(first.get()).isNull();
		});
		assertThat(mdc(last)).containsEntry("order", "7").hasSize(4);
	}

	private static Map<String, String> mdc(ContextSnapshot captured) {
		return captured.updateContext(Context.empty()).get(Slf4jThreadLocalAccessor.KEY);
	}

	@Test
	void whenApplicationHasAnAccessorThenItIsKept() {
		Slf4jThreadLocalAccessor own = new Slf4jThreadLocalAccessor("traceId");
		this.registry.registerThreadLocalAccessor(own);
		MdcAccessor.register(this.registry);
		assertThat(this.registry.getThreadLocalAccessors()).contains(own).noneMatch(MdcAccessor.class::isInstance);
	}

	private ContextSnapshot captureInCall(Map<String, String> keys) {
		try (RpcContext.Scope scope = this.call.makeCurrent()) {
			keys.forEach(MDC::put);
			return this.snapshots.captureAll();
		}
		finally {
			MDC.clear();
		}
	}

	private ContextSnapshot.Scope restore(Context context) {
		return this.snapshots.setThreadLocalsFrom(context);
	}

}
