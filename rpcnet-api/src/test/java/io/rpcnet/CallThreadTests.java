package io.rpcnet;

import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.MDC;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CallThread}.
 */
class CallThreadTests {

	private static final InetSocketAddress PEER = new InetSocketAddress("127.0.0.1", 1);

	private final RpcContext call = call("one", "create", "worker");

	@AfterEach
	void clear() {
		CallThread.current().close();
		InternalRpcContext.setExclusive(false);
		MDC.clear();
	}

	private static RpcContext call(String requestId, String method, String worker) {
		return InternalRpcContext.incoming(new CallLabels("Orders", method, "127.0.0.1:1", worker), requestId, Map.of(),
				PEER, null, false, 0);
	}

	@Test
	void callIsCurrentWithItsKeysUntilItsScopeIsClosed() {
		MDC.put("own", "kept");
		RpcContext.Scope scope = InternalRpcContext.enter(this.call, true);
		assertThat(RpcContext.current()).isSameAs(this.call);
		assertThat(MDC.getCopyOfContextMap()).containsEntry("request_id", "one").hasSize(6);
		scope.close();
		assertThat(RpcContext.current()).isNull();
		assertThat(MDC.getCopyOfContextMap()).containsOnlyKeys("own");
	}

	@Test
	void whenScopeHasClosedThenThreadHoldsNothing() {
		CompletableFuture<@Nullable CallThread> left = CompletableFuture.supplyAsync(() -> {
			RpcContext.builder().build().makeCurrent().close();
			assertThat(RpcContext.current()).isNull();
			return CallThread.find();
		}, (task) -> new Thread(task).start());
		assertThat(left.join()).isNull();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void keysOfAHandlerDoNotReachTheNextCall(boolean exclusive) {
		InternalRpcContext.setExclusive(exclusive);
		RpcContext.Scope scope = InternalRpcContext.enter(this.call, true);
		MDC.put("order", "17");
		scope.close();
		assertThat(MDC.getCopyOfContextMap()).isNullOrEmpty();
		InternalRpcContext.enter(call("two", "cancel", null), true);
		assertThat(MDC.getCopyOfContextMap()).containsOnlyKeys("request_id", "service", "method", "peer");
	}

	@Test
	void keysOfAHandlerStayAfterANestedScopeOfTheSameCall() {
		InternalRpcContext.enter(this.call, true);
		RpcContext.Scope nested = InternalRpcContext.enter(this.call, true);
		MDC.put("order", "17");
		nested.close();
		assertThat(MDC.getCopyOfContextMap()).containsEntry("order", "17").hasSize(6);
	}

	@Test
	void scopeWithinATaskOfTheSameCallHidesOtherKeysAndLeavesNone() {
		RpcContext.Scope handler = InternalRpcContext.enter(this.call, false);
		Runnable task = InternalRpcContext.propagateMdc(() -> {
			for (int item = 0; item < 2; item++) {
				RpcContext.Scope scope = InternalRpcContext.enter(this.call, false);
				assertThat(MDC.getCopyOfContextMap()).containsEntry("request_id", "one").hasSize(5);
				scope.close();
				MDC.put("other", "caller");
			}
		});
		handler.close();
		task.run();
		assertThat(MDC.getCopyOfContextMap()).isNullOrEmpty();
	}

	@Test
	void keysOfATaskOfAHandlerDoNotStayOnItsThread() {
		RpcContext.Scope scope = InternalRpcContext.enter(this.call, true);
		Runnable task = InternalRpcContext.propagateMdc(() -> MDC.put("order", "17"));
		scope.close();
		MDC.put("own", "kept");
		task.run();
		assertThat(MDC.getCopyOfContextMap()).containsOnlyKeys("own");
	}

}
