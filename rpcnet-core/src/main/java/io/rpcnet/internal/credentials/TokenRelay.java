package io.rpcnet.internal.credentials;

import java.util.concurrent.atomic.AtomicBoolean;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ClassUtils;
import reactor.util.context.ContextView;

import io.rpcnet.CallIdentity;
import io.rpcnet.RpcContext;
import io.rpcnet.internal.security.Caller;
import io.rpcnet.internal.wire.BearerToken;

/**
 * Relays the token of the call or HTTP request that is being handled. If that has no
 * token, the new call is anonymous: otherwise its callers would get the permissions of
 * this application.
 */
public final class TokenRelay implements TokenSource {

	private static final Logger logger = LoggerFactory.getLogger(TokenRelay.class);

	private static final boolean securityPresent = ClassUtils
		.isPresent("org.springframework.security.oauth2.core.OAuth2Token", TokenRelay.class.getClassLoader());

	private final String key;

	/** Whether to warn if a call outside of an RPC handler has no token. */
	private final AtomicBoolean warns;

	/**
	 * Create a relay.
	 * @param key the property that asks for it
	 * @param authenticates whether the application can authenticate HTTP requests by
	 * their tokens
	 */
	public TokenRelay(String key, boolean authenticates) {
		this.key = key;
		this.warns = new AtomicBoolean(!authenticates);
	}

	@Override
	public CallToken of(ContextView reactor) {
		RpcContext handled = handled(reactor);
		if (handled != null) {
			BearerToken sent = (CallIdentity.of(handled) instanceof Caller caller) ? caller.token() : null;
			return (sent != null) ? CallToken.of(sent) : CallToken.NOBODY;
		}
		if (this.warns.get() && this.warns.getAndSet(false)) {
			logger.warn("'{}' is set, but a call outside of an RPC handler has no token, so it is anonymous. "
					+ "To relay the tokens of HTTP requests, add the dependency "
					+ "org.springframework.boot:spring-boot-starter-security-oauth2-resource-server", this.key);
		}
		return securityPresent ? SecurityContextToken.of(reactor) : CallToken.NOBODY;
	}

	private static @Nullable RpcContext handled(ContextView reactor) {
		RpcContext subscriber = RpcContext.handled(reactor);
		// The thread may belong to an unrelated call that has only completed a result for
		// which this one waited
		return (subscriber != null || (securityPresent && SecurityContextToken.isIn(reactor))) ? subscriber
				: RpcContext.handled();
	}

}
