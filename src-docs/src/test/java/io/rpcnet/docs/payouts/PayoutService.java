package io.rpcnet.docs.payouts;

import java.security.Principal;
import java.time.Duration;
import java.time.Instant;

import org.jspecify.annotations.Nullable;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.jwt.Jwt;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcService;

// tag::service[]
@RpcService
@RequiresPermission("payouts:read")
class PayoutService implements Payouts {

	// end::service[]
	private final Ledger ledger;

	PayoutService(Ledger ledger) {
		this.ledger = ledger;
	}

	// tag::service[]
	@Override
	public Mono<Integer> limit() {
		return Mono.just(10_000);
	}

	@Override
	@RequiresPermission("payouts:write")
	public String pay(String customer, int cents, @Nullable Principal caller) {
		return "%s gets %d from %s".formatted(customer, cents, (caller != null) ? caller.getName() : "nobody");
	}
	// end::service[]

	// tag::expression[]
	@Override
	@PreAuthorize("hasAuthority('SCOPE_payouts:write') and #cents <= 500")
	public Mono<String> refund(String customer, int cents) {
		return Mono.just("%s gets back %d".formatted(customer, cents));
	}
	// end::expression[]

	// tag::stream[]
	@Override
	public Flux<Integer> follow(@Nullable Authentication caller) {
		Flux<Integer> limits = Flux.interval(Duration.ZERO, Duration.ofMillis(100)).map((tick) -> 10_000);
		if (caller != null && caller.getPrincipal() instanceof Jwt token && token.getExpiresAt() != null) {
			return limits.take(Duration.between(Instant.now(), token.getExpiresAt()));
		}
		return limits;
	}
	// end::stream[]

	@Override
	public Mono<String> writer() {
		return Mono.fromFuture(this.ledger.write());
	}

	// tag::service[]

}
// end::service[]
