package io.rpcnet.internal.dev;

import java.util.List;
import java.util.stream.Stream;

import org.aopalliance.intercept.MethodInvocation;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.security.access.expression.method.DefaultMethodSecurityExpressionHandler;
import org.springframework.security.access.expression.method.MethodSecurityExpressionHandler;
import org.springframework.security.access.hierarchicalroles.RoleHierarchy;
import org.springframework.security.authorization.AuthorizationManagerFactory;

import io.rpcnet.internal.jwt.ApplicationBeans;
import io.rpcnet.internal.security.PermittingExpressionHandler;
import io.rpcnet.internal.settings.OwnBeans;

/**
 * The application's handlers of security expressions, as in {@code @PreAuthorize}.
 *
 * @param beans the beans of the application
 */
public record ExpressionHandlers(ConfigurableListableBeanFactory beans) {

	private static final ResolvableType FACTORY = ResolvableType.forClassWithGenerics(AuthorizationManagerFactory.class,
			MethodInvocation.class);

	/**
	 * Return whether a primary handler can be added: the application has at most one, and
	 * that is not primary.
	 */
	public boolean canAddPrimary() {
		List<String> declared = named(false);
		return declared.isEmpty()
				|| (declared.size() == 1 && !this.beans.getMergedBeanDefinition(declared.get(0)).isPrimary());
	}

	private List<String> named(boolean fallback) {
		return OwnBeans
			.declaredNames(this.beans.getBeanNamesForType(MethodSecurityExpressionHandler.class, true, false))
			.stream()
			.filter((name) -> this.beans.getType(name, false) != PermittingExpressionHandler.class)
			.filter((name) -> this.beans.getMergedBeanDefinition(name).isFallback() == fallback)
			.toList();
	}

	/**
	 * Return the handler that method security would use without the one of development
	 * mode.
	 */
	public MethodSecurityExpressionHandler withoutOurs(ApplicationContext application) {
		return OwnBeans.find(this.beans, (context) -> new ExpressionHandlers(context).byPrecedence())
			.stream()
			.findFirst()
			.map((name) -> this.beans.getBean(name, MethodSecurityExpressionHandler.class))
			.orElseGet(() -> withoutBean(application));
	}

	private List<String> byPrecedence() {
		return Stream.concat(named(false).stream(), named(true).stream()).toList();
	}

	// Like @EnableMethodSecurity, which uses the same deprecated method
	@SuppressWarnings("deprecation")
	private MethodSecurityExpressionHandler withoutBean(ApplicationContext application) {
		DefaultMethodSecurityExpressionHandler handler = new DefaultMethodSecurityExpressionHandler();
		handler.setApplicationContext(application);
		String rolePrefix = new ApplicationBeans(this.beans).rolePrefix();
		if (rolePrefix != null) {
			handler.setDefaultRolePrefix(rolePrefix);
		}
		this.beans.getBeanProvider(RoleHierarchy.class).ifAvailable(handler::setRoleHierarchy);
		this.beans.<AuthorizationManagerFactory<MethodInvocation>>getBeanProvider(FACTORY)
			.ifAvailable(handler::setAuthorizationManagerFactory);
		return handler;
	}

}
