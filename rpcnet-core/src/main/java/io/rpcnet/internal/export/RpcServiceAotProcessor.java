package io.rpcnet.internal.export;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.factory.aot.BeanRegistrationAotContribution;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.support.RegisteredBean;

import io.rpcnet.RpcService;
import io.rpcnet.internal.codec.ContractHints;
import io.rpcnet.internal.contract.Contract;

/**
 * Registers the runtime hints of each service bean when an application is processed ahead
 * of time. A contract that cannot be exported then fails the build instead of startup.
 */
final class RpcServiceAotProcessor implements BeanRegistrationAotProcessor {

	@Override
	public @Nullable BeanRegistrationAotContribution processAheadOfTime(RegisteredBean bean) {
		// For a scoped proxy, the bean class would be that of its factory
		Class<?> type = isService(bean) ? bean.getBeanFactory().getType(bean.getBeanName(), false) : null;
		if (type == null) {
			return null;
		}
		List<Contract> contracts = Contract.exportedBy(type);
		return (context, code) -> register(type, contracts, context.getRuntimeHints());
	}

	private static boolean isService(RegisteredBean bean) {
		return !bean.isInnerBean()
				&& bean.getBeanFactory().findAnnotationOnBean(bean.getBeanName(), RpcService.class, false) != null;
	}

	private static void register(Class<?> type, List<Contract> contracts, RuntimeHints hints) {
		for (Contract contract : contracts) {
			ContractHints.register(contract, hints.reflection());
			ContractHints.registerSpringData(contract, hints);
			if (contract.type().isInterface() && !contract.type().isSealed()) {
				// Stands in for a service whose class the validator rejects
				hints.proxies().registerJdkProxy(contract.type());
			}
			contract.methods()
				.forEach((method) -> hints.reflection().registerMethod(method.handler(type), ExecutableMode.INVOKE));
		}
	}

}
