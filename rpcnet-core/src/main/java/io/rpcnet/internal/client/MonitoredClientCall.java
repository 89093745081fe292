package io.rpcnet.internal.client;

import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;

import org.jspecify.annotations.Nullable;
import reactor.util.context.ContextView;

import io.rpcnet.CallLabels;
import io.rpcnet.CallerSnapshot;
import io.rpcnet.IncomingCall;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.cluster.Node;
import io.rpcnet.internal.balancer.node.Attempt;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.call.AbstractMonitoredCall;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.call.MethodMonitor;
import io.rpcnet.internal.call.RetryReason;
import io.rpcnet.internal.context.CallSpan;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.net.EventLoops;

/**
 * The part of a {@link ClientCall} that reports its progress to metrics, the access log,
 * its span and the load balancer. A superclass, so that a call stays one allocation.
 */
public abstract class MonitoredClientCall extends AbstractMonitoredCall {

	private static final AtomicIntegerFieldUpdater<MonitoredClientCall> PROGRESS = AtomicIntegerFieldUpdater
		.newUpdater(MonitoredClientCall.class, "progress");

	private static final int NEW = 0;

	private static final int BEGUN = 1;

	private static final int ENDED = 2;

	/** The caller on whose behalf this call is made. */
	final CallerSnapshot caller;

	private final ClientMethod method;

	private final String requestId;

	/** The call whose context an interceptor replaced to create this call. */
	private final @Nullable MonitoredClientCall original;

	/** Also changed by cancellation, which may happen on any thread. */
	private volatile int progress;

	/** The node that the call was last sent to. */
	private volatile @Nullable Node node;

	/** Null unless this call, and not a copy of it, is sent. */
	private @Nullable CallAttempts attempts;

	/** Tells the handler that makes this call that it has ended. */
	private @Nullable Runnable endWait;

	MonitoredClientCall(ClientMethod method, String requestId, @Nullable MonitoredClientCall original,
			CallerSnapshot caller) {
		this.method = method;
		this.requestId = requestId;
		this.original = original;
		this.caller = caller;
	}

	/** Return the Reactor context that has the parent of the span. */
	abstract ContextView traced(CallTracer tracer, ContextView reactor);

	/** Return the incoming call whose handler makes this call, unless it has ended. */
	final @Nullable IncomingCall incoming() {
		RpcContext handled = this.caller.call();
		return (handled != null) ? InternalRpcContext.call(handled) : null;
	}

	final ClientMethod clientMethod() {
		return this.method;
	}

	@Override
	public final MethodMonitor monitor() {
		return this.method.monitor();
	}

	@Override
	public final String route() {
		return this.method.contractMethod().route();
	}

	@Override
	public final @Nullable Node node() {
		return this.node;
	}

	@Override
	public final String requestId() {
		return this.requestId;
	}

	@Override
	public final CallLabels labels() {
		ContractMethod called = this.method.contractMethod();
		Node target = this.node;
		return new CallLabels(called.service(), called.name(),
				(target != null) ? Printable.text(target.rpcAddress()) : null,
				(target != null) ? Printable.text(target.label()) : null);
	}

	/** Return the baggage entry of requests, or null if there is none. */
	final @Nullable String baggage() {
		CallSpan current = this.span;
		return (current != null) ? current.baggage() : null;
	}

	/**
	 * Record the start of the call.
	 * @param reactor the context of the subscriber
	 * @param now the time in nanoseconds of {@code System.nanoTime()}
	 */
	final void begin(ContextView reactor, long now) {
		this.started = now;
		CallTracer tracer = this.method.tracer();
		this.span = (tracer != null)
				? tracer.client(this.method.contractMethod(), this.requestId, traced(tracer, reactor)) : null;
		IncomingCall incoming = incoming();
		this.endWait = (incoming != null) ? incoming.beginWait() : null;
		if (PROGRESS.compareAndSet(this, NEW, BEGUN)) {
			monitor().begun();
			this.method.budget().count(now);
		}
		else {
			// Another thread cancelled the call before it could see the span
			recordOutcome(RpcStatus.CANCELLED, null);
			endWait();
		}
	}

	/** Record the node that an attempt is sent to. */
	final void recordAttempt(NodeConnection connection) {
		recordNode(connection.node());
		String region = connection.region();
		if (region != null) {
			monitor().overflowed(region);
		}
	}

	private void recordNode(Node target) {
		this.node = target;
		CallSpan current = this.span;
		if (current != null) {
			current.sentTo(target.label());
		}
		if (this.original != null) {
			this.original.recordNode(target);
		}
	}

	final void setAttempts(CallAttempts attempts) {
		this.attempts = attempts;
	}

	final void recordRetry(RetryReason reason) {
		this.requestBytes = 0;
		monitor().repeated(reason);
		CallSpan current = this.span;
		if (current != null) {
			current.repeated(reason.toString());
		}
	}

	@Override
	protected final void recordFirstItem(long now) {
		super.recordFirstItem(now);
		Attempt last = lastAttempt();
		if (last != null) {
			last.responded(this.method.latency(), null, now);
		}
	}

	/**
	 * Record the end of the call. Only the first end counts.
	 * @param failure the status of the failure, or null for success
	 * @param cause the exception that the caller gets, or null for none
	 */
	final void end(@Nullable RpcStatus failure, @Nullable Throwable cause) {
		int before = PROGRESS.getAndSet(this, ENDED);
		if (before == BEGUN) {
			recordOutcome(failure, cause);
			endWait();
		}
		try {
			if (before == BEGUN) {
				long now = EventLoops.arrival();
				// An event loop's clock is the time of its last read, and a call that
				// fails immediately may have begun after that read
				monitor().ended(this, failure, Math.max(0, now - this.started));
				endAtNode(failure, cause, now);
			}
			else if (before == NEW && failure != null) {
				monitor().rejected(this, failure);
			}
			if (before != ENDED && failure != null) {
				monitor().failed(this, failure, cause);
			}
		}
		catch (Throwable ex) {
			logThrown(ex);
		}
	}

	private void endWait() {
		if (this.endWait != null) {
			this.endWait.run();
		}
	}

	private void endAtNode(@Nullable RpcStatus failure, @Nullable Throwable cause, long now) {
		Attempt last = lastAttempt();
		NodeConnection called = (last != null) ? last.chosen() : null;
		if (last != null && called != null) {
			this.node = called.node();
			if (cause instanceof RpcException known && known.isQuotaExceeded()) {
				last.exceededQuota(now);
			}
			else {
				last.ended(this.method.latency(), isCallersFault() ? RpcStatus.INVALID_ARGUMENT : failure, now);
			}
		}
	}

	private @Nullable Attempt lastAttempt() {
		return (this.attempts != null) ? this.attempts.last() : null;
	}

}
