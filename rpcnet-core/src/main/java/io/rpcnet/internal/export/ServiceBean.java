package io.rpcnet.internal.export;

import java.lang.reflect.Method;
import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;

import io.rpcnet.RpcContract;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.log.StartupWarning;

/**
 * A service bean.
 *
 * @param name the name of the bean
 * @param bean the bean, which may be a proxy
 * @param type finds the class of the service behind all proxies
 * @param factory the {@code @Bean} method that creates it, or null
 */
public record ServiceBean(String name, Object bean, Supplier<Class<?>> type, @Nullable Method factory) {

	private static final Logger logger = LoggerFactory.getLogger(ServiceBean.class);

	/**
	 * Return the contracts that the service exports, at least one. A proxy may have fewer
	 * interfaces than the class.
	 */
	public List<Contract> contracts() {
		return Contract.exportedBy(AopUtils.getTargetClass(this.bean));
	}

	/** Warn if methods may be exported by accident. A sole interface is intended. */
	public void warnIfUnannotated(List<Contract> contracts) {
		Class<?> first = contracts.get(0).type();
		if (!first.isAnnotationPresent(RpcContract.class) && (contracts.size() > 1 || !first.isInterface())) {
			StartupWarning.IMPLICIT_CONTRACT.reportFor(AopUtils.getTargetClass(this.bean).getName(), logger,
					"The service '{}' has no @RpcContract, so other applications can call all of {}. Annotate {}",
					this.name,
					contracts.stream()
						.flatMap((contract) -> contract.methods().stream())
						.map(ContractMethod::route)
						.toList(),
					first.isInterface() ? "the interfaces to export"
							: "an interface with the methods to export, or the class");
		}
	}

}
