package io.rpcnet.internal.security;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.internal.thread.ArrivalOrder;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.Voucher;

/**
 * Verifies tokens for attached workers as this node verifies those of its own callers. A
 * token that is bound to a certificate is rejected, as members reject it when a director
 * relays it.
 *
 * @param tokens verifies and caches tokens
 * @param hasIssuer whether the application has configured their issuer
 * @param order keeps the calls with one token in their order
 */
record TokenVouchers(TokenCallers tokens, boolean hasIssuer, ArrivalOrder order) implements VoucherSource {

	TokenVouchers(TokenCallers tokens, boolean hasIssuer) {
		this(tokens, hasIssuer, new ArrivalOrder(RpcScheduler.CALLS::get));
	}

	@Override
	public @Nullable String now(BearerToken token) {
		KnownCaller known = this.tokens.known(token, null);
		return (known != null) ? known.voucher() : null;
	}

	@Override
	public Mono<String> get(BearerToken token) {
		return this.order.keep(token, this.tokens.verify(token, null), (known) -> !known.isShared())
			.<String>mapNotNull((known) -> known.isShared() ? known.voucher() : known.caller().voucher())
			.onErrorResume(RpcException.class, (failure) -> Mono.just(Voucher
				.rejected(new Voucher.Rejection(failure.status(), String.valueOf(failure.getMessage()), this.hasIssuer))
				.encode()));
	}

}
