package io.rpcnet.internal.context;

import java.security.Principal;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.util.ClassUtils;
import reactor.core.Fuseable;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.InternalRpcContext;

/**
 * Reads and replaces the user among the entries of a Reactor context. Spring Security has
 * one entry for its thread-local holder, and one for its reactive holder. Without Spring
 * Security, there is never a user.
 */
public final class SecurityContexts {

	private static final String THREAD_KEY = InternalRpcContext.SECURITY_KEY;

	private static final boolean present = ClassUtils.isPresent(THREAD_KEY, SecurityContexts.class.getClassLoader());

	private SecurityContexts() {
	}

	/** Return whether Spring Security is on the classpath. */
	public static boolean areSupported() {
		return present;
	}

	static @Nullable Principal currentUser() {
		return present ? Library.user(SecurityContextHolder.getContext()) : null;
	}

	/** Return the entry for the user of this thread, if it has one. */
	public static ContextView ofThread() {
		return present ? Library.ofThread() : Context.empty();
	}

	/** Return only the entries for the user. */
	public static ContextView in(ContextView values) {
		Context user = values.hasKey(THREAD_KEY) ? Context.of(THREAD_KEY, values.<Object>get(THREAD_KEY))
				: Context.empty();
		return hasReactive(values) ? user.put(SecurityContext.class, values.<Object>get((Object) SecurityContext.class))
				: user;
	}

	/** Return whether there is an entry for the reactive holder. */
	public static boolean hasReactive(ContextView values) {
		return present && values.hasKey(SecurityContext.class);
	}

	/** Return the user of the thread-local holder, or null. */
	public static @Nullable Principal user(ContextView values) {
		return values.hasKey(THREAD_KEY) ? Library.user(values.<Object>get(THREAD_KEY)) : null;
	}

	/**
	 * Return a snapshot of a user, in which the thread-local holder has the user of the
	 * reactive one. It stays empty if that user is not available yet, as while a web
	 * session is loaded.
	 */
	public static ContextView forBothHolders(ContextView user) {
		if (user.isEmpty()) {
			return user;
		}
		return hasReactive(user) ? Library.copyReactive(Context.of(user).delete(THREAD_KEY)) : Library.snapshot(user);
	}

	/** Replace both entries by those of a user, who may lack one or both. */
	public static Context replace(Context values, ContextView user) {
		return present ? values.delete(THREAD_KEY).delete(SecurityContext.class).putAll(user) : values;
	}

	/** Return whether entries have a user, and it is not the expected one. */
	public static boolean haveOtherUser(ContextView values, ContextView expected) {
		Principal found = user(values);
		if (found != null) {
			Principal own = user(expected);
			return own == null || !Objects.equals(own.getName(), found.getName());
		}
		return hasReactive(values) && values.<Object>get((Object) SecurityContext.class) != expected
			.<Object>getOrDefault(SecurityContext.class, null);
	}

	/** Loaded only with Spring Security. */
	private static final class Library {

		static @Nullable Principal user(Object context) {
			return ((SecurityContext) context).getAuthentication();
		}

		static ContextView copyReactive(Context user) {
			Object loaded = loadNow(user);
			return (loaded != null) ? user.put(THREAD_KEY, loaded) : user;
		}

		private static @Nullable Object loadNow(Context user) {
			// The entry of an RPC handler is a Mono.just, which needs no subscription
			if (user.<Object>get((Object) SecurityContext.class) instanceof Fuseable.ScalarCallable<?> known) {
				try {
					return known.call();
				}
				catch (Exception ex) {
					// Like a user that fails to load
					return null;
				}
			}
			CompletableFuture<@Nullable SecurityContext> loading = ReactiveSecurityContextHolder.getContext()
				.onErrorComplete()
				.contextWrite(user)
				.toFuture();
			return loading.getNow(null);
		}

		static ContextView ofThread() {
			SecurityContext context = SecurityContextHolder.getContext();
			return (context.getAuthentication() != null) ? Context.of(THREAD_KEY, context) : Context.empty();
		}

		// A pooled thread may set its next user in the same context
		static ContextView snapshot(ContextView user) {
			SecurityContext context = user.get(THREAD_KEY);
			Authentication authentication = context.getAuthentication();
			return (authentication != null && context.getClass() == SecurityContextImpl.class)
					? Context.of(THREAD_KEY, new SecurityContextImpl(authentication)) : user;
		}

	}

}
