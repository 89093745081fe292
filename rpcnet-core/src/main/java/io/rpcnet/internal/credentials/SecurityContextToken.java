package io.rpcnet.internal.credentials;

import java.security.Principal;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.internal.security.Authentications;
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

	/**
	 * Return the token in a Reactor context.
	 * @param orThread whether to read the thread if the context has no user
	 * @param lacking is told of a user without a token
	 */
	static CallToken of(ContextView reactor, boolean orThread, Consumer<@Nullable Principal> lacking) {
		if (!isIn(reactor)) {
			SecurityContext propagated = reactor.getOrDefault(PROPAGATED, null);
			return (propagated == null && !orThread) ? NOBODY : CallToken
				.of(read((propagated != null) ? propagated : SecurityContextHolder.getContext(), lacking));
		}
		return new SecurityContextToken(ReactiveSecurityContextHolder.getContext()
			.map((context) -> read(context, lacking))
			.defaultIfEmpty(BearerToken.NOBODY)
			.contextWrite(Context.of(reactor))
			.toFuture());
	}

	private static BearerToken read(SecurityContext context, Consumer<@Nullable Principal> lacking) {
		BearerToken token = Authentications.token(context.getAuthentication());
		if (token == null) {
			lacking.accept(context.getAuthentication());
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
