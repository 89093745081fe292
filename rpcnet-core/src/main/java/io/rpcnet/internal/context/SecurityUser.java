package io.rpcnet.internal.context;

import java.security.Principal;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AuthenticationTrustResolver;
import org.springframework.security.authentication.AuthenticationTrustResolverImpl;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.oauth2.core.OAuth2Token;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.CallIdentity;
import io.rpcnet.InternalRpcContext;

/**
 * A user as Spring Security's two holders have it. Created only if Spring Security is
 * present.
 *
 * @param context the context of the thread-local holder, or null
 * @param reactive the context of the reactive holder, which takes precedence, or null
 */
public record SecurityUser(@Nullable SecurityContext context,
		@Nullable Mono<SecurityContext> reactive) implements CallIdentity {

	private static final boolean tokensPresent = ClassUtils
		.isPresent("org.springframework.security.oauth2.core.OAuth2Token", SecurityUser.class.getClassLoader());

	private static final AuthenticationTrustResolver trust = new AuthenticationTrustResolverImpl();

	static ContextView ofThread() {
		SecurityContext context = SecurityContextHolder.getContext();
		Context entries = ThreadLocals.reactiveUser();
		return (context.getAuthentication() != null) ? entries.put(InternalRpcContext.SECURITY_KEY, context) : entries;
	}

	static @Nullable CallIdentity in(ContextView entries, boolean reactive) {
		if (reactive) {
			return new SecurityUser(null, entries.<Mono<SecurityContext>>get((Object) SecurityContext.class));
		}
		SecurityContext context = entries.getOrDefault(InternalRpcContext.SECURITY_KEY, null);
		Authentication user = (context != null) ? context.getAuthentication() : null;
		if (context == null || user == null) {
			return null;
		}
		// A pooled thread may set its next user in the same context
		return new SecurityUser(
				(context.getClass() == SecurityContextImpl.class) ? new SecurityContextImpl(user) : context, null);
	}

	/** Return the verified token that an authentication holds, or null. */
	public static @Nullable String tokenOf(@Nullable Authentication user) {
		if (user == null || !tokensPresent) {
			return null;
		}
		// Spring Security's servlet filters erase the credentials of some classes
		Object token = (user.getCredentials() instanceof OAuth2Token) ? user.getCredentials() : user.getPrincipal();
		return (token instanceof OAuth2Token verified) ? verified.getTokenValue() : null;
	}

	/** Return the user, or null if there is none or a web session is still loading. */
	public @Nullable Authentication authentication() {
		SecurityContext loaded = loadNow();
		return (loaded != null) ? loaded.getAuthentication() : null;
	}

	@Override
	public @Nullable Principal principal() {
		Authentication user = authentication();
		return trust.isAnonymous(user) ? null : user;
	}

	@Override
	public boolean hasToken() {
		return this.reactive != null || tokenOf(authentication()) != null;
	}

	/** Return this user without the reactive context, whose loading reads the holder. */
	SecurityUser loaded() {
		return new SecurityUser(loadNow(), null);
	}

	/** Return the entries of a Reactor context that give both holders this user. */
	Context entries() {
		return Context.empty()
			.putNonNull(InternalRpcContext.SECURITY_KEY, loadNow())
			.putNonNull(SecurityContext.class, this.reactive);
	}

	private @Nullable SecurityContext loadNow() {
		return (this.reactive != null) ? this.reactive.onErrorComplete().toFuture().getNow(null) : this.context;
	}

}
