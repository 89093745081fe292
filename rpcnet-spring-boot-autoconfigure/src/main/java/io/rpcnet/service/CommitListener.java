package io.rpcnet.service;

import java.util.ArrayList;
import java.util.List;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;

/**
 * Frees the calls that follow a handler's commit from its deadline. Adds itself to each
 * blocking transaction manager, once. Requires Spring's transactions, which are optional.
 */
record CommitListener() implements TransactionExecutionListener, BeanPostProcessor {

	// afterCommit runs only after the application's synchronizations and event listeners
	@Override
	public void beforeCommit(TransactionExecution transaction) {
		RpcContext handled = RpcContext.handled();
		// A nested transaction only releases its savepoint
		if (handled != null && !transaction.isReadOnly() && !transaction.isNested()) {
			InternalRpcContext.markCommitted(handled);
		}
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		// A proxy may lack the methods for listeners, or cannot delegate them
		Object target = bean;
		while (target instanceof PlatformTransactionManager && AopUtils.isAopProxy(target)) {
			target = AopProxyUtils.getSingletonTarget(target);
		}
		if (target instanceof PlatformTransactionManager && target instanceof ConfigurableTransactionManager manager
				&& !manager.getTransactionExecutionListeners().contains(this)) {
			// The collection may be immutable, or in use
			List<TransactionExecutionListener> listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
			listeners.add(this);
			manager.setTransactionExecutionListeners(listeners);
		}
		return bean;
	}

}
