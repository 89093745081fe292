package io.rpcnet.behaviour;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.security.TestIssuer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * What the tests in the {@code …Behaviour} interfaces use. One class implements several
 * of these interfaces, so that their tests share the nodes.
 */
public interface Fixture {

	TestCluster cluster();

	TestIssuer issuer();

	default Shop shop() {
		return cluster().client(Shop.class);
	}

	default Ledger ledger() {
		return cluster().ledger();
	}

	default String newId() {
		return ledger().newId(Model.REQUEST_RESPONSE);
	}

	/** Return the id of a call that never ends, unless it is cancelled. */
	default String newEndlessId() {
		String id = newId();
		ledger().holdUntil(id, Mono.never());
		return id;
	}

	/** Run a call, and return the failure that it must have. */
	default RpcException failureOf(ThrowingCallable call) {
		return assertThatExceptionOfType(RpcException.class).isThrownBy(call).actual();
	}

	default RpcException failureOfReactive(Publisher<?> call) {
		return failureOf(() -> Flux.from(call).blockLast(SOON));
	}

}
