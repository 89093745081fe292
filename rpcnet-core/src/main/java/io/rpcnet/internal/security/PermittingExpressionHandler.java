package io.rpcnet.internal.security;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.function.Supplier;

import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.expression.EvaluationContext;
import org.springframework.expression.Expression;
import org.springframework.expression.ExpressionParser;
import org.springframework.security.access.expression.SecurityExpressionRoot;
import org.springframework.security.access.expression.method.MethodSecurityExpressionHandler;
import org.springframework.security.authorization.AuthorizationManagerFactory;
import org.springframework.security.authorization.SingleResultAuthorizationManager;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;

/**
 * Makes {@code @PreAuthorize} treat a caller whose certificate grants every permission
 * like {@code @RequiresPermission} does: the caller has each role and each authority.
 * Delegates everything else to another handler.
 *
 * @param handler the handler that the application would use without this one
 */
public record PermittingExpressionHandler(
		MethodSecurityExpressionHandler handler) implements MethodSecurityExpressionHandler {

	@Override
	public EvaluationContext createEvaluationContext(@Nullable Authentication authentication,
			MethodInvocation invocation) {
		return permit(this.handler.createEvaluationContext(authentication, invocation), () -> authentication);
	}

	@Override
	public EvaluationContext createEvaluationContext(Supplier<? extends @Nullable Authentication> authentication,
			MethodInvocation invocation) {
		return permit(this.handler.createEvaluationContext(authentication, invocation), authentication);
	}

	private static EvaluationContext permit(EvaluationContext context,
			Supplier<? extends @Nullable Authentication> authentication) {
		if (context.getRootObject().getValue() instanceof SecurityExpressionRoot<?> root
				&& permitsAll(authentication)) {
			permit(root);
		}
		return context;
	}

	private static boolean permitsAll(Supplier<? extends @Nullable Authentication> authentication) {
		try {
			return authentication.get() instanceof CallerAuthentication caller && caller.permitsAll();
		}
		catch (AuthenticationException ex) {
			// Without an authentication, the expression decides
			return false;
		}
	}

	@SuppressWarnings("unchecked")
	private static <T extends @Nullable Object> void permit(SecurityExpressionRoot<T> root) {
		root.setAuthorizationManagerFactory((AuthorizationManagerFactory<T>) Proxy.newProxyInstance(
				PermittingExpressionHandler.class.getClassLoader(),
				new Class<?>[] { AuthorizationManagerFactory.class },
				(proxy, method, arguments) -> method.getName().startsWith("has")
						? SingleResultAuthorizationManager.permitAll()
						: InvocationHandler.invokeDefault(proxy, method, arguments)));
	}

	@Override
	public ExpressionParser getExpressionParser() {
		return this.handler.getExpressionParser();
	}

	@Override
	public Object filter(@Nullable Object filterTarget, Expression filterExpression, EvaluationContext context) {
		return this.handler.filter(filterTarget, filterExpression, context);
	}

	@Override
	public void setReturnObject(@Nullable Object returnObject, EvaluationContext context) {
		this.handler.setReturnObject(returnObject, context);
	}

}
