package io.rpcnet.internal.context;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

import io.rpcnet.CallIdentity;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;

/**
 * Sets the security context of calls in {@link SecurityContextHolder}. Sets it in the
 * application's {@link SecurityContextHolderStrategy} bean as well, which method security
 * prefers.
 */
public final class SpringSecurityContexts implements CallerContexts {

	private static final String STRATEGIES = "org.springframework.security.core.context.";

	private static final String THREAD_LOCAL = STRATEGIES + "ThreadLocalSecurityContextHolderStrategy";

	private static final String INHERITABLE = STRATEGIES + "InheritableThreadLocalSecurityContextHolderStrategy";

	private static final String GLOBAL = STRATEGIES + "GlobalSecurityContextHolderStrategy";

	private static final RpcContext.Scope EMPTIED = () -> SecurityContextHolder
		.setContext(SecurityContextHolder.createEmptyContext());

	private final @Nullable SecurityContextHolderStrategy bean;

	private final @Nullable SecurityContextHolderStrategy emptied;

	public SpringSecurityContexts(@Nullable SecurityContextHolderStrategy bean) {
		this.bean = bean;
		SecurityContextHolderStrategy common = SecurityContextHolder.getContextHolderStrategy();
		this.emptied = common.getClass().getName().equals(THREAD_LOCAL) ? common : null;
	}

	@Override
	public RpcContext.Scope set(@Nullable CallIdentity caller, boolean ownsThread) {
		SecurityContextHolderStrategy common = SecurityContextHolder.getContextHolderStrategy();
		RpcContext.Scope scope = set(common, caller, ownsThread);
		if (this.bean == null || this.bean == common) {
			return scope;
		}
		RpcContext.Scope ofBean = set(this.bean, caller, ownsThread);
		return () -> {
			ofBean.close();
			scope.close();
		};
	}

	private RpcContext.Scope set(SecurityContextHolderStrategy holder, @Nullable CallIdentity caller,
			boolean ownsThread) {
		if (holder != this.emptied && holder.getClass().getName().equals(GLOBAL)) {
			// The application has chosen one user for the whole process
			return () -> {
			};
		}
		SecurityContext before = ownsThread ? null : holder.getContext();
		holder.setDeferredContext(new DeferredContext(holder, caller));
		if (before != null) {
			return () -> holder.setContext(before);
		}
		// Setting an empty context takes a quarter of the time of clearing, and leaves no
		// references for the garbage collector. Other strategies may pass the context on
		// to new threads
		return (holder == this.emptied) ? EMPTIED : holder::clearContext;
	}

	// Creates a new context for each call, because handlers may change it
	private static SecurityContext context(SecurityContextHolderStrategy holder,
			@Nullable Authentication authentication) {
		SecurityContext context = holder.createEmptyContext();
		context.setAuthentication(authentication);
		return context;
	}

	private static @Nullable Authentication authentication(@Nullable CallIdentity caller) {
		return (caller != null && caller.principal() instanceof Authentication known) ? known : null;
	}

	@Override
	public Context putInto(Context context, @Nullable CallIdentity caller) {
		Authentication authentication = authentication(caller);
		SecurityContext security = context(SecurityContextHolder.getContextHolderStrategy(), authentication);
		// The empty context of an anonymous call replaces the one left on a thread.
		// Reactive code expects no context then
		Context carried = context.put(InternalRpcContext.SECURITY_KEY, security);
		return (authentication != null) ? carried.put(SecurityContext.class, Mono.just(security))
				: carried.delete(SecurityContext.class);
	}

	/** Return whether a new thread inherits the security context of its creator. */
	static boolean areInherited() {
		return SecurityContextHolder.getContextHolderStrategy().getClass().getName().equals(INHERITABLE);
	}

	/** Creates the context on first use, because that copies the authentication. */
	private static final class DeferredContext implements Supplier<SecurityContext> {

		private final SecurityContextHolderStrategy holder;

		private final @Nullable CallIdentity caller;

		private volatile @Nullable SecurityContext context;

		private DeferredContext(SecurityContextHolderStrategy holder, @Nullable CallIdentity caller) {
			this.holder = holder;
			this.caller = caller;
		}

		@Override
		public SecurityContext get() {
			SecurityContext known = this.context;
			if (known == null) {
				known = context(this.holder, authentication(this.caller));
				this.context = known;
			}
			return known;
		}

	}

}
