package io.rpcnet.internal.call;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcStatus;

/**
 * Calls several monitors in order.
 */
final class MethodMonitors implements MethodMonitor {

	private final MethodMonitor[] monitors;

	MethodMonitors(List<MethodMonitor> monitors) {
		this.monitors = monitors.toArray(MethodMonitor[]::new);
	}

	@Override
	public void begun() {
		for (MethodMonitor monitor : this.monitors) {
			monitor.begun();
		}
	}

	@Override
	public void item() {
		for (MethodMonitor monitor : this.monitors) {
			monitor.item();
		}
	}

	@Override
	public void firstItem(long nanos) {
		for (MethodMonitor monitor : this.monitors) {
			monitor.firstItem(nanos);
		}
	}

	@Override
	public void repeated(RetryReason reason) {
		for (MethodMonitor monitor : this.monitors) {
			monitor.repeated(reason);
		}
	}

	@Override
	public void overflowed(String region) {
		for (MethodMonitor monitor : this.monitors) {
			monitor.overflowed(region);
		}
	}

	@Override
	public void fellBack(String reason) {
		for (MethodMonitor monitor : this.monitors) {
			monitor.fellBack(reason);
		}
	}

	@Override
	public void dropped(RpcStatus reason) {
		for (MethodMonitor monitor : this.monitors) {
			monitor.dropped(reason);
		}
	}

	@Override
	public void failed(MonitoredCall call, RpcStatus status, @Nullable Throwable cause) {
		for (MethodMonitor monitor : this.monitors) {
			monitor.failed(call, status, cause);
		}
	}

	@Override
	public void slow(Thread thread, boolean eventLoop) {
		for (MethodMonitor monitor : this.monitors) {
			monitor.slow(thread, eventLoop);
		}
	}

	@Override
	public void mismatched(String description) {
		for (MethodMonitor monitor : this.monitors) {
			monitor.mismatched(description);
		}
	}

	@Override
	public void ended(MonitoredCall call, @Nullable RpcStatus failure, long nanos) {
		for (MethodMonitor monitor : this.monitors) {
			monitor.ended(call, failure, nanos);
		}
	}

	@Override
	public void rejected(MonitoredCall call, RpcStatus failure) {
		for (MethodMonitor monitor : this.monitors) {
			monitor.rejected(call, failure);
		}
	}

	@Override
	public void forget() {
		for (MethodMonitor monitor : this.monitors) {
			monitor.forget();
		}
	}

}
