package io.rpcnet.internal.credentials;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.security.CallGate;
import io.rpcnet.internal.security.VoucherSource;
import io.rpcnet.internal.wire.BearerToken;

/**
 * Decides which calls to attached workers carry a voucher instead of a token. Calls to
 * built-in contracts always do. Thread-safe.
 */
public final class TokenWithholding implements VoucherSource, SmartInitializingSingleton {

	/**
	 * For nodes that are not directors, and so have no attached workers.
	 */
	public static final TokenWithholding NONE = new TokenWithholding(false, () -> null);

	private final boolean allContracts;

	private final Supplier<@Nullable CallGate> gate;

	private volatile VoucherSource vouchers = VoucherSource.WITHOUT_ISSUER;

	/**
	 * Create the policy of a director.
	 * @param allContracts whether to withhold tokens from calls to the application's
	 * contracts as well
	 * @param gate returns the gate that verifies tokens, or null if there is none
	 */
	public TokenWithholding(boolean allContracts, Supplier<@Nullable CallGate> gate) {
		this.allContracts = allContracts;
		this.gate = gate;
	}

	// Not earlier: the gate depends on the services, which may depend on typed clients
	@Override
	public void afterSingletonsInstantiated() {
		CallGate found = this.gate.get();
		if (found != null) {
			this.vouchers = found.vouchers();
		}
	}

	/**
	 * Return the source of vouchers for the calls to a contract.
	 * @param contract the name of the contract
	 * @return the source, or null if attached workers get the tokens of these calls
	 */
	public @Nullable VoucherSource of(String contract) {
		return (this.allContracts || Contract.isBuiltIn(contract)) ? this : null;
	}

	@Override
	public @Nullable String now(BearerToken token) {
		return this.vouchers.now(token);
	}

	@Override
	public Mono<String> get(BearerToken token) {
		return this.vouchers.get(token);
	}

}
