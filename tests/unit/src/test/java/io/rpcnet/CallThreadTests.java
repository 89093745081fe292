package io.rpcnet;

import java.net.InetSocketAddress;
import java.util.Map;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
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
		RpcContext.restore(null);
		InternalRpcContext.retainMdc(false);
		MDC.clear();
	}

	private static RpcContext call(String requestId, String method, String worker) {
		return InternalRpcContext.incoming(new CallLabels("Orders", method, "127.0.0.1:1", worker), requestId, Map.of(),
				PEER, null, false, 0);
	}

	@Test
	void callIsCurrentWithItsKeysUntilItsScopeIsClosed() {
		MDC.put("own", "kept");
		RpcContext.Scope scope = InternalRpcContext.enter(this.call);
		assertThat(RpcContext.current()).isSameAs(this.call);
		assertThat(MDC.getCopyOfContextMap()).containsEntry("request_id", "one").hasSize(6);
		scope.close();
		assertThat(RpcContext.current()).isNull();
		assertThat(MDC.getCopyOfContextMap()).containsOnlyKeys("own");
	}

	@Test
	void keysThatAreKeptAreThoseOfTheNextCall() {
		InternalRpcContext.retainMdc(true);
		InternalRpcContext.enter(this.call).close();
		assertThat(RpcContext.current()).isNull();
		try (RpcContext.Scope scope = InternalRpcContext.enter(call("two", "cancel", null))) {
			assertThat(scope).isNotNull();
			assertThat(MDC.getCopyOfContextMap()).containsEntry("request_id", "two")
				.containsEntry("method", "cancel")
				.doesNotContainKey("worker_id");
		}
		InternalRpcContext.retainMdc(false);
		assertThat(MDC.getCopyOfContextMap()).isEmpty();
	}

	@Test
	void keysThatTheHandlerRemovesAreThereForTheNextCall() {
		InternalRpcContext.retainMdc(true);
		RpcContext.Scope scope = InternalRpcContext.enter(this.call);
		MDC.clear();
		scope.close();
		InternalRpcContext.enter(this.call);
		assertThat(MDC.getCopyOfContextMap()).hasSize(5);
	}

	@Test
	void keysThatAreKeptAreForgottenBeforeAnythingElse() {
		InternalRpcContext.retainMdc(true);
		InternalRpcContext.enter(this.call).close();
		InternalRpcContext.clearRetainedMdc();
		assertThat(MDC.getCopyOfContextMap()).isEmpty();
		InternalRpcContext.enter(this.call).close();
		try (RpcContext.Scope scope = RpcContext.ofTags(Map.of()).makeCurrent()) {
			assertThat(scope).isNotNull();
			assertThat(MDC.getCopyOfContextMap()).isEmpty();
		}
	}

	@Test
	void keysOfACallAreNotForgottenWhileItIsHandled() {
		InternalRpcContext.retainMdc(true);
		InternalRpcContext.enter(this.call);
		InternalRpcContext.clearRetainedMdc();
		assertThat(MDC.getCopyOfContextMap()).hasSize(5);
	}

}
