package io.rpcnet.internal.context;

import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.util.ClassUtils;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.CallIdentity;
import io.rpcnet.CallerSnapshot;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;

/**
 * Reads and replaces the user of a thread or a Reactor context. Spring Security has one
 * entry for its thread-local holder, and one for its reactive holder. Without Spring
 * Security, there is never a user.
 */
public final class SecurityContexts {

	private static final String THREAD_KEY = InternalRpcContext.SECURITY_KEY;

	private static final @Nullable CallerContexts holders = ClassUtils.isPresent(THREAD_KEY,
			SecurityContexts.class.getClassLoader()) ? new SpringSecurityContexts(null) : null;

	private SecurityContexts() {
	}

	/** Return whether Spring Security is on the classpath. */
	public static boolean areSupported() {
		return holders != null;
	}

	/** Return the entries for the user of this thread. */
	public static ContextView ofThread() {
		return areSupported() ? SecurityUser.ofThread() : Context.empty();
	}

	/** Return the user whose token is relayed: the reactive holder has precedence. */
	public static @Nullable CallIdentity in(ContextView values) {
		return (areSupported() && !values.isEmpty()) ? SecurityUser.in(values, hasReactive(values)) : null;
	}

	/**
	 * Return the user that code on a thread sees, or else that of the reactive holder.
	 */
	public static @Nullable CallIdentity held(ContextView values) {
		CallIdentity held = values.hasKey(THREAD_KEY) ? SecurityUser.in(values, false) : null;
		return (held != null) ? held : in(values);
	}

	/** Return whether there is an entry for the reactive holder. */
	public static boolean hasReactive(ContextView values) {
		return areSupported() && values.hasKey(SecurityContext.class);
	}

	/**
	 * Return whether a user may have come to this thread from the one that created it.
	 */
	static boolean mayBeInherited(@Nullable CallIdentity user) {
		return user instanceof SecurityUser && SpringSecurityContexts.areInherited() && user.hasToken();
	}

	/** Replace both entries by those of a user. */
	static Context replace(Context values, @Nullable CallIdentity user) {
		if (holders == null) {
			return values;
		}
		Context others = values.delete(THREAD_KEY).delete(SecurityContext.class);
		if (user instanceof SecurityUser found) {
			return others.putAll(found.entries().readOnly());
		}
		return (user != null) ? holders.putInto(others, user) : others;
	}

	/**
	 * Give this thread the user of a caller, unless it has that user. Executors that copy
	 * the user then do not combine it with the values of another caller.
	 * @return the scope, which restores the same context; null if nothing has changed
	 */
	static RpcContext.@Nullable Scope assign(CallerSnapshot caller) {
		if (holders == null || caller.user() == CallIdentity.APPLICATION) {
			return null;
		}
		CallIdentity held = held(ofThread());
		boolean same = (held != null) ? caller.isSameCaller(caller.with(caller.source(), held, Map.of()))
				: caller.user() == null;
		return same ? null
				: holders.set((caller.user() instanceof SecurityUser user) ? user.loaded() : caller.user(), false);
	}

	/**
	 * Remove the user of this thread.
	 * @return the scope, which restores the same context; null without Spring Security
	 */
	static RpcContext.@Nullable Scope hide() {
		return (holders != null) ? holders.set(null, false) : null;
	}

}
