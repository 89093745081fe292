package io.rpcnet.internal.context;

import io.rpcnet.CallerSnapshot;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;

/**
 * Runs a task without the deadline of the handler whose context was propagated to it. The
 * task keeps its caller, and any doubt about that caller, which
 * {@link RpcContext#makeCurrent()} would remove.
 *
 * @param task the task
 */
public record DetachedTask(Runnable task) implements Runnable {

	@Override
	@SuppressWarnings("try")
	public void run() {
		RpcContext original = RpcContext.current();
		if (original == null || RpcContext.handled() == null) {
			this.task.run();
			return;
		}
		RpcContext detached = original.withoutInheritedDeadline();
		CallerSnapshot owner = InternalRpcContext.valuesOwner();
		InternalRpcContext.setCurrent(detached);
		if (owner == InternalRpcContext.caller(original)) {
			// Otherwise, calls would ignore the values that the task sets
			InternalRpcContext.setValuesOwner(InternalRpcContext.caller(detached));
		}
		try (RpcContext.Scope doubt = BorrowedCallerAccessor.transfer(original, detached)) {
			this.task.run();
		}
		finally {
			InternalRpcContext.setValuesOwner(owner);
			InternalRpcContext.setCurrent(original);
		}
	}

}
