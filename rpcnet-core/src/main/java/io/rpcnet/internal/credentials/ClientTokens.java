package io.rpcnet.internal.credentials;

import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.rpcnet.CallIdentity;
import io.rpcnet.internal.context.CallerResolver;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.lifecycle.Suspendable;

/**
 * The tokens that identify this application, or the original caller, in outgoing calls.
 * The application's own token is sent when a connection to a cluster member is set up.
 * All others are sent with each request, to the servers that they are meant for.
 *
 * @param ofConnections the application's own token, or null when it has none
 * @param relayed gives the token of the call being handled, or null when it is not
 * relayed
 * @param ofContracts the tokens of single contracts, by name
 * @param withholding decides which tokens attached workers do not get
 * @param callers where the calls of all contracts find their caller
 * @param callersOfContracts the exceptions of single contracts, by name
 */
public record ClientTokens(@Nullable CachedToken ofConnections, @Nullable TokenSource relayed,
		Map<String, TokenSource> ofContracts, TokenWithholding withholding, CallerResolver callers,
		Map<String, CallerResolver> callersOfContracts) implements Suspendable, AutoCloseable {

	public static final ClientTokens NONE = new ClientTokens(null, null, Map.of(), TokenWithholding.NONE,
			CallerResolver.NONE, Map.of());

	private static final TokenSource NOBODY = (caller, reactor) -> (caller.user() != CallIdentity.APPLICATION)
			? CallToken.NOBODY : null;

	public ClientTokens {
		ofContracts = Map.copyOf(ofContracts);
		callersOfContracts = Map.copyOf(callersOfContracts);
	}

	/** Return whether calls need the caller of a request on WebFlux. */
	public boolean needRequestCaller() {
		return this.callers.isExplicit() || this.callers.sendsValues() || relaysAny()
				|| this.callersOfContracts.values().stream().anyMatch(CallerResolver::isExplicit);
	}

	private boolean relaysAny() {
		return this.relayed != null || this.ofContracts.values().stream().anyMatch(TokenRelay.class::isInstance);
	}

	/**
	 * Return where the calls of a contract find the caller on whose behalf they are made.
	 * @param fixed as below
	 */
	public CallerResolver callers(String contract, boolean fixed) {
		CallerResolver source = this.callersOfContracts.getOrDefault(contract, this.callers);
		return new CallerResolver(source.explicitKey(), ofRequests(contract, fixed) instanceof TokenRelay, relaysAny(),
				Contract.isBuiltIn(contract) ? null : source.locals());
	}

	/**
	 * Return the source of the tokens that requests carry.
	 * @param contract the name of the contract
	 * @param fixed whether it is called at fixed addresses, which may be outside the
	 * cluster
	 * @return the source, or null when requests carry no token
	 */
	public @Nullable TokenSource ofRequests(String contract, boolean fixed) {
		TokenSource own = this.ofContracts.get(contract);
		if (own != null || this.relayed == null) {
			return own;
		}
		// Explicitly anonymous: without any token, the server would take the identity
		// from the certificate of this application
		return fixed ? NOBODY : this.relayed;
	}

	/**
	 * Return the application's own token, if the calls of a contract are made with it.
	 * @param contract the name of the contract
	 * @param fixed as above
	 * @return the token, or null when calls have none or that of another caller
	 */
	public @Nullable CachedToken ofApplication(String contract, boolean fixed) {
		TokenSource requests = ofRequests(contract, fixed);
		if (requests == null) {
			return fixed ? null : this.ofConnections;
		}
		return (requests instanceof CachedToken own) ? own : null;
	}

	/** Request the tokens again, because their sources may have changed. */
	public void refresh() {
		cached().forEach(CachedToken::refresh);
	}

	@Override
	public void suspend() {
		cached().forEach(CachedToken::suspend);
	}

	@Override
	public void resume() {
		cached().forEach(CachedToken::resume);
	}

	@Override
	public void close() {
		cached().forEach(CachedToken::close);
	}

	private Stream<CachedToken> cached() {
		return Stream
			.concat(Stream.<@Nullable TokenSource>of(this.ofConnections, this.relayed),
					this.ofContracts.values().stream())
			.map((source) -> (source instanceof TokenRelay relay) ? relay.own() : source)
			.filter(CachedToken.class::isInstance)
			.map(CachedToken.class::cast)
			.distinct();
	}

}
