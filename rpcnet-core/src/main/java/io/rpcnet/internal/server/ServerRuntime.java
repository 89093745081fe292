package io.rpcnet.internal.server;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.call.DroppedOneWayCalls;
import io.rpcnet.internal.call.RouteForwarder;
import io.rpcnet.internal.context.CallerContexts;
import io.rpcnet.internal.security.CallGate;
import io.rpcnet.internal.security.RejectedCallListener;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.service.RpcServerInterceptor;

/**
 * The parts that handle calls, shared by all connections.
 *
 * @param routes the routes
 * @param interceptors the interceptors, outermost first
 * @param failures maps failures to what callers receive
 * @param tracer creates the spans of calls, or null without tracing
 * @param gate admits calls, or null to admit all
 * @param contexts creates the security contexts of calls, or null without Spring Security
 * @param rejections the listeners for callers that handlers reject
 * @param forwarder finds other nodes for calls to contracts of theirs, or null
 * @param label returns the label of this node, or null when it has none
 * @param callers counts the calls of those who connect
 * @param dropped reports one-way calls that do not reach their handler
 * @param scope surrounds the blocking handlers that it is enabled for, or null
 */
public record ServerRuntime(RouteTable routes, List<RpcServerInterceptor> interceptors, FailureMapper failures,
		@Nullable CallTracer tracer, @Nullable CallGate gate, @Nullable CallerContexts contexts,
		List<RejectedCallListener> rejections, @Nullable RouteForwarder forwarder, LabelSource label, Callers callers,
		DroppedOneWayCalls dropped, @Nullable HandlerScope scope) implements AutoCloseable {

	@Override
	public void close() {
		this.dropped.summarize();
	}

}
