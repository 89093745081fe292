package io.rpcnet.internal.http.adapter;

import java.io.PrintWriter;
import java.io.Writer;
import java.lang.reflect.Proxy;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.servlet.AsyncHandlerInterceptor;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.ModelAndView;

import io.rpcnet.internal.http.HttpGateway;

/**
 * A handler interceptor in an async dispatch. Spring MVC invokes it again there, when the
 * handler has already run. It can no longer reject the call, because a client would
 * repeat the call after a status such as 429.
 */
final class RepeatedInterceptor implements AsyncHandlerInterceptor {

	private static final Logger logger = LoggerFactory.getLogger(HttpGateway.class);

	private final HandlerInterceptor interceptor;

	private boolean entered;

	RepeatedInterceptor(HandlerInterceptor interceptor) {
		this.interceptor = interceptor;
	}

	@Override
	public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
		try {
			this.entered = this.interceptor.preHandle(request, readOnly(response), handler);
		}
		catch (Exception ex) {
			logger.debug("Ignoring the failure of a handler interceptor after the call", ex);
		}
		return true;
	}

	private static HttpServletResponse readOnly(HttpServletResponse response) {
		return (HttpServletResponse) Proxy.newProxyInstance(HttpServletResponse.class.getClassLoader(),
				new Class<?>[] { HttpServletResponse.class }, (proxy, method, arguments) -> switch (method.getName()) {
					case "getWriter" -> new PrintWriter(Writer.nullWriter());
					case "getOutputStream" -> throw new IllegalStateException("The call has already run");
					default -> (method.getReturnType() != void.class) ? method.invoke(response, arguments) : null;
				});
	}

	@Override
	public void postHandle(HttpServletRequest request, HttpServletResponse response, Object handler,
			@Nullable ModelAndView view) throws Exception {
		if (this.entered) {
			this.interceptor.postHandle(request, response, handler, view);
		}
	}

	@Override
	public void afterConcurrentHandlingStarted(HttpServletRequest request, HttpServletResponse response, Object handler)
			throws Exception {
		if (this.entered && this.interceptor instanceof AsyncHandlerInterceptor async) {
			async.afterConcurrentHandlingStarted(request, response, handler);
		}
	}

	@Override
	public void afterCompletion(HttpServletRequest request, HttpServletResponse response, Object handler,
			@Nullable Exception failure) throws Exception {
		if (this.entered) {
			this.interceptor.afterCompletion(request, response, handler, failure);
		}
	}

}
