package io.rpcnet.internal.server;

import io.micrometer.context.integration.Slf4jThreadLocalAccessor;
import org.jspecify.annotations.Nullable;
import reactor.util.context.ContextView;

import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.context.CallSpan;
import io.rpcnet.internal.context.CallerContexts;
import io.rpcnet.internal.context.ReactorPropagation;
import io.rpcnet.internal.context.ThreadLocals;

/**
 * Gives a thread the context of one incoming call while it runs application code for that
 * call, and restores the thread's own values afterwards. The thread may be working for
 * another caller, whose code has only signalled a result. So the scope also hides what
 * the call lacks.
 * <p>
 * Later values override earlier ones:
 * <ol>
 * <li>the registered thread-locals and the MDC of web filters</li>
 * <li>the {@link RpcContext}, the security context and the span of the call</li>
 * <li>the values that interceptors have written to the Reactor context</li>
 * <li>the MDC keys of the call</li>
 * </ol>
 * Within a scope of the same call, values that its code has set stay visible.
 */
final class CallScope implements RpcContext.Scope {

	/** For a thread that is in the scope of the call already. */
	static final RpcContext.Scope NONE = () -> {
	};

	private final RpcContext.Scope context;

	private RpcContext.@Nullable Scope inherited;

	private RpcContext.@Nullable Scope security;

	private RpcContext.@Nullable Scope traced;

	private RpcContext.@Nullable Scope written;

	private CallScope(RpcContext.Scope context) {
		this.context = context;
	}

	/**
	 * Open the scope of an interceptor or the handler. Its values also apply to the code
	 * that follows, such as serializers.
	 * @param values its Reactor context
	 */
	static RpcContext.Scope enter(ServerCall call, ContextView values, Owner owner) {
		call.setValues(values);
		return open(call, values, owner);
	}

	/** Open the scope of a call, unless the thread is in it. */
	static RpcContext.Scope enter(ServerCall call) {
		return isEntered(call) ? NONE : open(call, call.values(), Owner.ANY);
	}

	/** Open the scope of a call, or only set its MDC keys if that is impossible. */
	static RpcContext.Scope enterQuietly(ServerCall call) {
		try {
			if (call.hasContext()) {
				return enter(call);
			}
		}
		catch (Throwable ex) {
			// The same failure ends the call where a handler or a serializer is entered
		}
		return call.labels().log(call.requestId());
	}

	// Between operators, automatic propagation removes the values of inner interceptors
	private static boolean isEntered(ServerCall call) {
		return InternalRpcContext.isEntered(call.context())
				&& !(call.isIntercepted() && ReactorPropagation.isAutomatic());
	}

	/**
	 * Open a scope, to be closed on the same thread. Throws what the application's
	 * accessors or its tracer throw. Closing the scope only logs that.
	 * @param values the Reactor context of the code that runs next
	 */
	private static RpcContext.Scope open(ServerCall call, ContextView values, Owner owner) {
		RpcContext context = call.context();
		boolean nested = InternalRpcContext.isEntered(context);
		CallScope scope = new CallScope(InternalRpcContext.enter(context, owner == Owner.APPLICATION));
		try {
			scope.setOwnValues(call, owner, nested);
			// Automatic propagation expects the thread to have all values of the context
			if (!(values instanceof HandlerContext) || ReactorPropagation.isAutomatic()) {
				scope.setWrittenValues(context, values);
			}
			return scope;
		}
		catch (Throwable ex) {
			scope.close();
			throw ex;
		}
	}

	private void setOwnValues(ServerCall call, Owner owner, boolean nested) {
		boolean idle = !nested && (owner == Owner.RPCNET || InternalRpcContext.isOutermost(this.context));
		if (!nested && (!idle || ThreadLocals.differFromIdleThread(call.inherited()))) {
			this.inherited = ThreadLocals.replace(call.inherited(), owner == Owner.APPLICATION);
			if (call.inherited().hasKey(Slf4jThreadLocalAccessor.KEY)) {
				InternalRpcContext.renewMdc(call.context());
			}
		}
		CallerContexts contexts = call.runtime().contexts();
		if (contexts != null) {
			this.security = contexts.set(call.caller(), idle);
		}
		CallSpan span = call.span();
		if (span != null && !nested) {
			this.traced = span.makeCurrent();
		}
	}

	private void setWrittenValues(RpcContext context, ContextView values) {
		this.written = ThreadLocals.add(values);
		RpcContext chosen = RpcContext.from(values);
		if (chosen != null && chosen != context) {
			// The scope of the call's context also ends this one
			InternalRpcContext.replaceCurrent(chosen);
		}
		if (this.written != null) {
			// An accessor of the application may have replaced the whole MDC
			InternalRpcContext.renewMdc(context);
		}
	}

	// Application code may throw at each step, but the next call needs a clean thread
	@Override
	public void close() {
		close(this.written);
		close(this.traced);
		close(this.security);
		close(this.inherited);
		close(this.context);
	}

	private static void close(RpcContext.@Nullable Scope step) {
		try {
			if (step != null) {
				step.close();
			}
		}
		catch (Throwable ex) {
			UserCodeErrors.log("Restoring a thread after a call", ex);
		}
	}

	/** The owner of the thread, which determines whose values it has. */
	enum Owner {

		/** Any thread. Its values may belong to another caller. */
		ANY,

		/** A handler thread of RpcNet, which is idle between calls. */
		RPCNET,

		/** A thread of the application's scheduler, which sets values for the call. */
		APPLICATION

	}

}
