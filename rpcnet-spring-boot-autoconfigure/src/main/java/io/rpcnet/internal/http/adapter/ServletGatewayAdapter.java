package io.rpcnet.internal.http.adapter;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Collections;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import io.netty.util.NetUtil;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletRequestWrapper;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.core.Ordered;
import org.springframework.web.context.request.async.WebAsyncUtils;
import org.springframework.web.servlet.HandlerAdapter;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.util.ServletRequestPathUtils;

import io.rpcnet.internal.http.HttpGateway;
import io.rpcnet.internal.http.RequestHead;
import io.rpcnet.internal.http.RequestHeadReader;
import io.rpcnet.internal.thread.RpcThreads;

/**
 * Runs the requests that {@link ServletGatewayMapping} has mapped, each as a
 * {@link ServletExchange}.
 */
public final class ServletGatewayAdapter implements HandlerAdapter, Ordered, DisposableBean {

	private static final Logger logger = LoggerFactory.getLogger(HttpGateway.class);

	private static final String EXCHANGE = ServletExchange.class.getName();

	private final HttpGateway gateway;

	private final RequestHeadReader heads;

	private final @Nullable ServletSecurity security;

	/**
	 * A write blocks while its client does not read, so a fixed number of threads would
	 * let a few clients stall all streams.
	 */
	private final ExecutorService writers;

	private volatile boolean committedEarly;

	public ServletGatewayAdapter(HttpGateway gateway, RequestHeadReader heads, @Nullable ServletSecurity security) {
		this.gateway = gateway;
		this.heads = heads;
		this.security = security;
		this.writers = Executors.newCachedThreadPool(RpcThreads.ofStartingApplication().numbered("rpcnet-http-"));
	}

	@Override
	public boolean supports(Object handler) {
		return handler instanceof ServletGatewayMapping.Handler;
	}

	@Override
	public @Nullable ModelAndView handle(HttpServletRequest request, HttpServletResponse response, Object handler)
			throws Exception {
		ServletExchange started = findStarted(request);
		if (started != null) {
			WebAsyncUtils.getAsyncManager(request).clearConcurrentResult();
			started.resume(request, response);
			return null;
		}
		// The tracer finds the span of the request on this thread
		RequestHead head = this.heads.read(request.getMethod(), ServletRequestPathUtils.getParsedRequestPath(request),
				request.getQueryString(), peer(request), request.getContentLengthLong(),
				(name) -> Collections.list(request.getHeaders(name)), null);
		ServletExchange exchange = new ServletExchange(this, head, request, response);
		request.setAttribute(EXCHANGE, exchange);
		exchange.run(this.gateway);
		return null;
	}

	/**
	 * Return the exchange that an async dispatch continues, or null in the first
	 * dispatch.
	 */
	static @Nullable ServletExchange findStarted(HttpServletRequest request) {
		return (request.getAttribute(EXCHANGE) instanceof ServletExchange started
				&& WebAsyncUtils.getAsyncManager(request).hasConcurrentResult()) ? started : null;
	}

	// With forwarded headers, the address may be any text, which must not be looked up
	private static SocketAddress peer(HttpServletRequest request) {
		String host = String.valueOf(request.getRemoteAddr());
		InetAddress address = NetUtil.createInetAddressFromIpAddressString(host);
		int port = request.getRemotePort() & 0xFFFF;
		return (address != null) ? new InetSocketAddress(address, port)
				: InetSocketAddress.createUnresolved(host, port);
	}

	@Nullable ServletSecurity security() {
		return this.security;
	}

	Executor writers() {
		return this.writers;
	}

	/**
	 * Return whether a request may leave its thread while it waits. With MockMvc, a test
	 * could not know whether a result needs a second dispatch.
	 */
	boolean supportsAsync(HttpServletRequest request) {
		return request.isAsyncSupported() && !this.committedEarly
				&& !original(request).getClass().getName().startsWith("org.springframework.mock.");
	}

	/** Return the request of the container, without the wrappers of filters. */
	static ServletRequest original(ServletRequest request) {
		return (request instanceof ServletRequestWrapper wrapper) ? original(wrapper.getRequest()) : request;
	}

	/** Record that a filter has sent a response while its call was still running. */
	void recordEarlyCommit() {
		if (!this.committedEarly) {
			this.committedEarly = true;
			logger.warn("A servlet filter has sent a response before its call had ended. From now on, each call over "
					+ "HTTP holds a request thread until it ends. To avoid that, let the filter leave the response "
					+ "alone if 'request.isAsyncStarted()' is true");
		}
	}

	// Before the adapter of controllers, which accepts every HandlerMethod
	@Override
	public int getOrder() {
		return Ordered.HIGHEST_PRECEDENCE;
	}

	@Override
	public void destroy() {
		this.writers.shutdown();
	}

}
