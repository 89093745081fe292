package io.rpcnet.internal.security;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;

import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;

import io.rpcnet.internal.wire.BearerToken;

/**
 * A cached caller as one call sees it. The call gets its own {@code Authentication}, so
 * that a change to it reaches no other call. Most calls never read it, so it is copied on
 * first use. Thread-safe.
 */
final class SingleCallCaller implements Caller {

	private static final AtomicReferenceFieldUpdater<SingleCallCaller, @Nullable Authentication> OWN = AtomicReferenceFieldUpdater
		.newUpdater(SingleCallCaller.class, Authentication.class, "own");

	private final VerifiedCaller shared;

	private volatile @Nullable Authentication own;

	private SingleCallCaller(VerifiedCaller shared) {
		this.shared = shared;
	}

	static Caller of(Caller cached) {
		return (cached instanceof VerifiedCaller verified) ? new SingleCallCaller(verified) : cached;
	}

	@Override
	public Authentication principal() {
		if (this.own == null) {
			OWN.compareAndSet(this, null, copy(this.shared.principal()));
		}
		return Objects.requireNonNull(this.own);
	}

	// The result of the application's converter is never shared, so the class is known
	private static Authentication copy(Authentication original) {
		return (original instanceof CallerAuthentication own) ? own.copy() : original.toBuilder().build();
	}

	@Override
	public boolean has(String permission) {
		return this.shared.has(permission);
	}

	@Override
	public String name() {
		return this.shared.name();
	}

	@Override
	public @Nullable BearerToken token() {
		return this.shared.token();
	}

	@Override
	public boolean isTokenWithheld() {
		return this.shared.isTokenWithheld();
	}

	@Override
	public @Nullable String certificateNames() {
		return this.shared.certificateNames();
	}

	@Override
	public @Nullable String voucher() {
		return this.shared.voucher();
	}

}
