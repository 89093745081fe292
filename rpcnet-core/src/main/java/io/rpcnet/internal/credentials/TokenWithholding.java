package io.rpcnet.internal.credentials;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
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

	public static final String KEY = "rpcnet.director.withhold-tokens";

	/**
	 * For nodes that are not directors, and so have no attached workers.
	 */
	public static final TokenWithholding NONE = new TokenWithholding(false, false, () -> null);

	private final boolean allContracts;

	private final boolean needsIssuer;

	private final Supplier<@Nullable CallGate> gate;

	private volatile VoucherSource vouchers = VoucherSource.WITHOUT_ISSUER;

	private volatile boolean hasIssuer;

	/**
	 * Create the policy of a director.
	 * @param configured the value of {@link #KEY}, or null if it is not set
	 * @param attaches whether workers may attach
	 * @param gate returns the gate that verifies tokens, or null if there is none
	 */
	public TokenWithholding(@Nullable Boolean configured, boolean attaches, Supplier<@Nullable CallGate> gate) {
		this.allContracts = (configured != null) ? configured : attaches;
		this.needsIssuer = configured == null && attaches;
		this.gate = gate;
	}

	// Not earlier: the gate depends on the services, which may depend on typed clients
	@Override
	public void afterSingletonsInstantiated() {
		CallGate found = this.gate.get();
		if (this.needsIssuer && (found == null || !found.verifiesTokens())) {
			throw new FailureAnalyzedException(
					"'rpcnet.director.attach' is set, but this director cannot verify tokens. By default, it verifies "
							+ "the token of each call to an attached worker, and sends only the caller's name and permissions.",
					("Configure the token issuer on this director, such as with "
							+ "'spring.security.oauth2.resourceserver.jwt.issuer-uri'. If callers send no tokens, set '%s' to "
							+ "true instead. If attached workers may receive and reuse the tokens, set it to false.")
						.formatted(KEY));
		}
		if (found != null) {
			this.vouchers = found.vouchers();
			this.hasIssuer = found.hasIssuer();
		}
	}

	/**
	 * Return whether this director verifies the tokens of users for its attached workers.
	 */
	public boolean vouchesForUsers() {
		return this.allContracts && this.hasIssuer;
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
