package io.rpcnet.test;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.security.AccessRule;
import io.rpcnet.internal.security.CallGate;
import io.rpcnet.internal.security.Caller;
import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.CallMetadata;

/**
 * Applies the rules of the application to the caller that a test names, and ignores
 * tokens.
 */
final class TestGate implements CallGate, CallGate.Connection {

	private volatile Caller caller = Caller.NOBODY;

	void use(Caller caller) {
		this.caller = caller;
	}

	@Override
	public Connection open(RpcPeer peer, @Nullable BearerToken token) {
		return this;
	}

	@Override
	public Connection openFor(Caller authenticated, RpcPeer peer) {
		TestGate gate = new TestGate();
		gate.use(authenticated);
		return gate;
	}

	@Override
	public boolean verifiesTokens() {
		return true;
	}

	@Override
	public Mono<Caller> authenticate(BearerToken token) {
		Caller caller = this.caller;
		return (caller != Caller.NOBODY) ? Mono.just(caller) : Mono.error(new RpcException(RpcStatus.UNAUTHENTICATED,
				"Tokens are not verified in this test: specify a caller with @WithRpcCaller."));
	}

	@Override
	public Caller admit(CallMetadata request, AccessRule rule) {
		Caller caller = this.caller;
		RpcException rejection = rule.rejection(caller, request.route());
		if (rejection != null) {
			throw (caller == Caller.NOBODY)
					? new RpcException(rejection.status(),
							rejection.getMessage() + " In this test, specify a caller with @WithRpcCaller.")
					: rejection;
		}
		return caller;
	}

	@Override
	public Mono<Caller> verify(CallMetadata request, AccessRule rule) {
		return Mono.fromSupplier(() -> admit(request, rule));
	}

}
