package io.rpcnet.internal.credentials;

import java.security.Principal;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContext;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

import io.rpcnet.internal.context.SecurityUser;
import io.rpcnet.internal.security.Authentications;
import io.rpcnet.internal.wire.BearerToken;

/**
 * The token in Spring Security's context, with which the user of an HTTP request was
 * authenticated. Loaded only if Spring Security is present.
 *
 * @param token the token, which completes later if the web session has to be loaded first
 */
record SecurityContextToken(CompletableFuture<@Nullable BearerToken> token) implements CallToken {

	/**
	 * Return the token of a user.
	 * @param lacking is told of a user without a token
	 */
	static CallToken of(SecurityUser user, ContextView reactor, Consumer<@Nullable Principal> lacking) {
		Mono<SecurityContext> reactive = user.reactive();
		if (reactive == null) {
			return CallToken.of(read(user.authentication(), lacking));
		}
		return new SecurityContextToken(reactive.map((context) -> read(context.getAuthentication(), lacking))
			.defaultIfEmpty(BearerToken.NOBODY)
			.contextWrite(reactor)
			.toFuture());
	}

	private static BearerToken read(@Nullable Authentication user, Consumer<@Nullable Principal> lacking) {
		BearerToken token = Authentications.token(user);
		if (token == null) {
			lacking.accept(user);
		}
		return (token != null) ? token : BearerToken.NOBODY;
	}

	@Override
	public @Nullable BearerToken now() {
		return this.token.getNow(null);
	}

	@Override
	public Mono<BearerToken> get() {
		return Mono.fromFuture(this.token);
	}

}
