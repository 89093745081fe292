package io.rpcnet.internal.credentials;

import java.util.function.Supplier;

import reactor.core.publisher.Mono;

import io.rpcnet.token.RpcTokenProvider;

/**
 * Gets tokens from an {@link RpcTokenProvider} bean, and explains what a request waits
 * for. The bean is looked up with the first token, so that it may itself depend on
 * clients.
 */
public final class ProviderTokens {

	private final Supplier<RpcTokenProvider> lookup;

	private volatile boolean lookingUp;

	private ProviderTokens(Supplier<RpcTokenProvider> lookup) {
		this.lookup = lookup;
	}

	/** Create the cache for the tokens of a bean. */
	public static CachedToken cache(String origin, Supplier<RpcTokenProvider> lookup) {
		ProviderTokens tokens = new ProviderTokens(lookup);
		return new CachedToken(origin, tokens::request, null, CachedToken.SOONEST, tokens::explainDelay);
	}

	private Mono<TokenText> request() {
		this.lookingUp = true;
		RpcTokenProvider provider = this.lookup.get();
		this.lookingUp = false;
		return provider.token().map(TokenText::read);
	}

	private String explainDelay() {
		if (this.lookingUp) {
			return "Spring has not created the provider yet. If a bean makes this call while it is created, "
					+ "make the call later, or create the provider first with @DependsOn. The provider must then not depend on that bean.";
		}
		return "If the provider makes an RPC call itself, that call may be waiting for the same token. In that case, "
				+ "name the provider only in 'rpcnet.client.contracts.<name>.token.provider' of the other contracts.";
	}

}
