package io.rpcnet.docs.payouts;

import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

import io.rpcnet.token.RpcTokenProvider;

// tag::provider[]
@Component
class VaultTokenProvider implements RpcTokenProvider {

	private final Vault vault;

	VaultTokenProvider(Vault vault) {
		this.vault = vault;
	}

	@Override
	public Mono<String> token() {
		return Mono.fromCallable(() -> this.vault.read("tokens/checkout"));
	}

}
// end::provider[]
