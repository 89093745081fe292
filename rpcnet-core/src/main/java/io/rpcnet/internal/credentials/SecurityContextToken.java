package io.rpcnet.internal.credentials;

import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.oauth2.core.OAuth2Token;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.internal.wire.BearerToken;

/**
 * The token in Spring Security's context, with which the user of an HTTP request was
 * authenticated. Loaded only if Spring Security is present.
 *
 * @param token the token, which completes later if the web session has to be loaded first
 */
record SecurityContextToken(CompletableFuture<@Nullable BearerToken> token) implements CallToken {

	/** The key that Spring Security uses for context propagation. */
	private static final String PROPAGATED = SecurityContext.class.getName();

	static boolean isIn(ContextView reactor) {
		return reactor.hasKey(SecurityContext.class);
	}

	static CallToken of(ContextView reactor) {
		if (!isIn(reactor)) {
			SecurityContext propagated = reactor.getOrDefault(PROPAGATED, null);
			return CallToken.of(read((propagated != null) ? propagated : SecurityContextHolder.getContext()));
		}
		return new SecurityContextToken(ReactiveSecurityContextHolder.getContext()
			.map(SecurityContextToken::read)
			.defaultIfEmpty(BearerToken.NOBODY)
			.contextWrite(Context.of(reactor))
			.toFuture());
	}

	private static BearerToken read(SecurityContext context) {
		Authentication user = context.getAuthentication();
		return (user != null && user.getCredentials() instanceof OAuth2Token sent)
				? BearerToken.of(sent.getTokenValue()) : BearerToken.NOBODY;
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
