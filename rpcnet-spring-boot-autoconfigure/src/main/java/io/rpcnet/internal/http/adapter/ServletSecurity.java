package io.rpcnet.internal.http.adapter;

import java.security.Principal;
import java.util.function.Supplier;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.security.authorization.AuthenticatedAuthorizationManager;
import org.springframework.security.authorization.AuthorizationManager;
import org.springframework.security.authorization.AuthorizationManagerFactory;
import org.springframework.security.authorization.AuthorizationResult;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.security.web.access.intercept.RequestAuthorizationContext;
import org.springframework.security.web.context.RequestAttributeSecurityContextRepository;
import org.springframework.security.web.context.SecurityContextRepository;
import org.springframework.util.function.SingletonSupplier;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

/**
 * Connects calls on Spring MVC with Spring Security's filter chain. Needs Spring
 * Security's web support on the classpath.
 */
public final class ServletSecurity {

	/** The application's own {@code authenticated()} rule. */
	private final Supplier<AuthorizationManager<? super RequestAuthorizationContext>> rule;

	private final SecurityContextHolderStrategy holder;

	private final SecurityContextRepository attributes = new RequestAttributeSecurityContextRepository();

	public ServletSecurity(ObjectProvider<SecurityContextHolderStrategy> holder,
			ObjectProvider<AuthorizationManagerFactory<RequestAuthorizationContext>> forRequests,
			ObjectProvider<AuthorizationManagerFactory<Object>> general) {
		this.rule = SingletonSupplier.<AuthorizationManager<? super RequestAuthorizationContext>>of(
				() -> findRule(forRequests, general))::obtain;
		this.holder = holder.getIfUnique(SecurityContextHolder::getContextHolderStrategy);
	}

	// As authorizeHttpRequests finds it
	private static AuthorizationManager<? super RequestAuthorizationContext> findRule(
			ObjectProvider<AuthorizationManagerFactory<RequestAuthorizationContext>> forRequests,
			ObjectProvider<AuthorizationManagerFactory<Object>> general) {
		AuthorizationManagerFactory<? super RequestAuthorizationContext> factory = forRequests.getIfAvailable();
		if (factory == null) {
			factory = general.getIfAvailable();
		}
		if (factory != null) {
			return factory.authenticated();
		}
		return AuthenticatedAuthorizationManager.authenticated();
	}

	/**
	 * Apply the rule to a user whom the filter chain has identified. With
	 * {@code permitAll()} for the base path, the chain itself does not.
	 * @throws RpcException if the user has not met it
	 */
	void requireAuthenticated(Principal principal, HttpServletRequest request) {
		if (!(principal instanceof Authentication user) || !user.isAuthenticated()) {
			return;
		}
		AuthorizationResult result = this.rule.get().authorize(() -> user, new RequestAuthorizationContext(request));
		if (result != null && !result.isGranted()) {
			throw new RpcException(RpcStatus.UNAUTHENTICATED,
					"The authentication is incomplete: the application requires more, such as a second factor.");
		}
	}

	/**
	 * Keep the user for the async dispatch, which the chain authorizes again. Custom
	 * authentication filters often do not, and the response would be lost.
	 */
	void keepUser(HttpServletRequest request, HttpServletResponse response) {
		SecurityContext context = this.holder.getContext();
		if (context.getAuthentication() != null) {
			this.attributes.saveContext(context, request, response);
		}
	}

}
