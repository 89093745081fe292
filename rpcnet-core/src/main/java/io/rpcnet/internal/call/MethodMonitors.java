package io.rpcnet.internal.call;

import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcStatus;

/**
 * Calls two monitors in order.
 *
 * @param first the monitor that is called first
 * @param second the monitor that is called next
 */
record MethodMonitors(MethodMonitor first, MethodMonitor second) implements MethodMonitor {

	@Override
	public void begun() {
		this.first.begun();
		this.second.begun();
	}

	@Override
	public void item() {
		this.first.item();
		this.second.item();
	}

	@Override
	public void firstItem(long nanos) {
		this.first.firstItem(nanos);
		this.second.firstItem(nanos);
	}

	@Override
	public void repeated(RetryReason reason) {
		this.first.repeated(reason);
		this.second.repeated(reason);
	}

	@Override
	public void overflowed(String region) {
		this.first.overflowed(region);
		this.second.overflowed(region);
	}

	@Override
	public void fellBack(String reason) {
		this.first.fellBack(reason);
		this.second.fellBack(reason);
	}

	@Override
	public void dropped(RpcStatus reason) {
		this.first.dropped(reason);
		this.second.dropped(reason);
	}

	@Override
	public void failed(MonitoredCall call, RpcStatus status, @Nullable Throwable cause) {
		this.first.failed(call, status, cause);
		this.second.failed(call, status, cause);
	}

	@Override
	public void failedLate(MonitoredCall call, Throwable thrown) {
		this.first.failedLate(call, thrown);
		this.second.failedLate(call, thrown);
	}

	@Override
	public void handlerStarted(MonitoredCall call) {
		this.first.handlerStarted(call);
		this.second.handlerStarted(call);
	}

	@Override
	public void handlerReturned(MonitoredCall call) {
		this.first.handlerReturned(call);
		this.second.handlerReturned(call);
	}

	@Override
	public void slow(Thread thread, boolean eventLoop) {
		this.first.slow(thread, eventLoop);
		this.second.slow(thread, eventLoop);
	}

	@Override
	public void largePayload(int bytes) {
		this.first.largePayload(bytes);
		this.second.largePayload(bytes);
	}

	@Override
	public void overloaded() {
		this.first.overloaded();
		this.second.overloaded();
	}

	@Override
	public void ended(MonitoredCall call, @Nullable RpcStatus failure, long nanos) {
		this.first.ended(call, failure, nanos);
		this.second.ended(call, failure, nanos);
	}

	@Override
	public void rejected(MonitoredCall call, RpcStatus failure) {
		this.first.rejected(call, failure);
		this.second.rejected(call, failure);
	}

	@Override
	public void forget() {
		this.first.forget();
		this.second.forget();
	}

}
