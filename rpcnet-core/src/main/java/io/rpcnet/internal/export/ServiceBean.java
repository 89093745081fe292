package io.rpcnet.internal.export;

import java.lang.reflect.Method;
import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;

import io.rpcnet.internal.contract.Contract;

/**
 * A service bean.
 *
 * @param name the name of the bean
 * @param bean the bean, which may be a proxy
 * @param type finds the class of the service behind all proxies
 * @param factory the {@code @Bean} method that creates it, or null
 */
public record ServiceBean(String name, Object bean, Supplier<Class<?>> type, @Nullable Method factory) {

	/**
	 * Return the contracts that the service exports, at least one. A proxy may have fewer
	 * interfaces than the class.
	 */
	public List<Contract> contracts() {
		return Contract.exportedBy(AopUtils.getTargetClass(this.bean));
	}

}
