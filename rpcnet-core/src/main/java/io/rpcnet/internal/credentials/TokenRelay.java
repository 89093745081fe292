package io.rpcnet.internal.credentials;

import java.security.Principal;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.util.context.ContextView;

import io.rpcnet.CallIdentity;
import io.rpcnet.CallerSnapshot;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;
import io.rpcnet.internal.context.SecurityContexts;
import io.rpcnet.internal.context.SecurityUser;
import io.rpcnet.internal.context.ThreadCaller;
import io.rpcnet.internal.security.Authentications;
import io.rpcnet.internal.security.Caller;
import io.rpcnet.internal.wire.BearerToken;

/**
 * Relays the token of the call or HTTP request that is being handled. If that has no
 * token, the new call is anonymous: otherwise its callers would get the permissions of
 * this application. If a director has withheld the token, the new call fails. Only a call
 * with {@link RpcContext#asApplication()} is made as this application.
 */
public final class TokenRelay implements TokenSource {

	private static final Logger logger = LoggerFactory.getLogger(TokenRelay.class);

	private final String key;

	private final @Nullable CachedToken own;

	/** Whether to warn if a call outside of an RPC handler has no token. */
	private final AtomicBoolean warns;

	private final Supplier<String> converter;

	private final AtomicBoolean reportedSwitch = new AtomicBoolean();

	/** The classes of authentications that a warning has named. */
	private final Set<String> reported = ConcurrentHashMap.newKeySet();

	private final Consumer<@Nullable Principal> lacking = this::checkUserWithoutToken;

	/**
	 * Create a relay.
	 * @param key the property that asks for it
	 * @param own the token of calls as the application, or null for its certificate
	 * @param authenticates whether the application can authenticate HTTP requests by
	 * their tokens
	 * @param converter describes the application's JWT converter
	 */
	public TokenRelay(String key, @Nullable CachedToken own, boolean authenticates, Supplier<String> converter) {
		ThreadCaller.enableRelay();
		this.key = key;
		this.own = own;
		this.warns = new AtomicBoolean(!authenticates);
		this.converter = converter;
	}

	@Nullable CachedToken own() {
		return this.own;
	}

	@Override
	public @Nullable CallToken of(CallerSnapshot caller, ContextView reactor) {
		CallIdentity user = caller.user();
		if (user == CallIdentity.APPLICATION) {
			return this.own;
		}
		RpcContext handled = caller.call();
		if (handled != null && !(user instanceof SecurityUser)) {
			checkSwitchedUser(caller, handled, reactor);
			return (user instanceof Caller known) ? of(known) : CallToken.NOBODY;
		}
		CallToken token = (user instanceof SecurityUser found) ? SecurityContextToken.of(found, reactor, this.lacking)
				: CallToken.NOBODY;
		if (token == CallToken.NOBODY && this.warns.get() && this.warns.getAndSet(false)) {
			logger.warn("'{}' is set, but a call outside of an RPC handler has no token, so it is anonymous. "
					+ "To relay the tokens of HTTP requests, add the dependency "
					+ "org.springframework.boot:spring-boot-starter-security-oauth2-resource-server", this.key);
		}
		return token;
	}

	/** Warn once if a handler has replaced or removed the user whose token it relays. */
	private void checkSwitchedUser(CallerSnapshot caller, RpcContext handled, ContextView reactor) {
		if (!this.reportedSwitch.get() && hasSwitchedUser(caller, handled, reactor)
				&& !this.reportedSwitch.getAndSet(true)) {
			logger.warn("The security context of an RPC handler has another user than its caller, or none, but '{}' "
					+ "relays the token of that caller. To call as another user, pass the result of an "
					+ "RpcContext.capture() from that user's own request. To call as the application, pass RpcContext.asApplication()",
					this.key, new IllegalStateException("The stack trace of the call"));
		}
	}

	private static boolean hasSwitchedUser(CallerSnapshot caller, RpcContext handled, ContextView reactor) {
		if (InternalRpcContext.isEntered(handled)) {
			CallIdentity user = SecurityContexts.held(SecurityContexts.ofThread());
			// A handler that passes its context asks for the token of its caller
			boolean removed = user == null && !caller.isPassedOn() && SecurityContexts.areSupported()
					&& Authentications.isOfApplication(handled.principal());
			if (removed || isOtherUser(user, handled)) {
				return true;
			}
		}
		return RpcContext.from(reactor) == handled && SecurityContexts.hasReactive(reactor)
				&& isOtherUser(SecurityContexts.in(reactor), handled);
	}

	private static boolean isOtherUser(@Nullable CallIdentity found, RpcContext handled) {
		Principal user = (found != null) ? found.principal() : null;
		if (user == null) {
			return false;
		}
		Principal verified = handled.principal();
		return (verified != null) ? !Objects.equals(user.getName(), verified.getName())
				: Authentications.isOfApplication(user);
	}

	private CallToken of(Caller caller) {
		BearerToken token = caller.token();
		if (caller.isTokenWithheld()) {
			throw withheld();
		}
		if (caller.isUserWithoutToken()) {
			checkUserWithoutToken(caller.principal());
		}
		return (token != null) ? CallToken.of(token) : CallToken.NOBODY;
	}

	private IllegalStateException withheld() {
		return new IllegalStateException(
				("The call was not sent: '%s' is set, but the director has withheld the caller's token from this "
						+ "attached worker. Set '%s' to false on the directors, or call without relay.")
					.formatted(this.key, TokenWithholding.KEY));
	}

	private void checkUserWithoutToken(@Nullable Principal user) {
		if (Authentications.isVouched(user)) {
			throw withheld();
		}
		if (user != null && Authentications.isOfApplication(user) && this.reported.add(user.getClass().getName())) {
			logger.warn("'{}' is set, but a call is anonymous, because the {} of its user holds no token. If {} has "
					+ "created it, return a JwtAuthenticationToken instead, or use the Jwt as the principal. Spring "
					+ "Security erases the credentials of a UsernamePasswordAuthenticationToken. For an opaque token, "
					+ "return a BearerTokenAuthentication", this.key, user.getClass().getName(), this.converter.get());
		}
	}

}
