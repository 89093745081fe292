package io.rpcnet.internal.injection;

import java.io.Serializable;
import java.lang.reflect.Method;

import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aot.generate.GenerationContext;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.beans.factory.aot.BeanRegistrationAotContribution;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.aot.BeanRegistrationCode;
import org.springframework.beans.factory.aot.BeanRegistrationCodeFragments;
import org.springframework.beans.factory.aot.BeanRegistrationCodeFragmentsDecorator;
import org.springframework.beans.factory.config.ConstructorArgumentValues.ValueHolder;
import org.springframework.beans.factory.support.RegisteredBean;
import org.springframework.javapoet.ClassName;

import io.rpcnet.internal.codec.ContractHints;
import io.rpcnet.internal.contract.Contract;

/**
 * Registers the runtime hints of each client bean when an application is processed ahead
 * of time, and places the generated code where it can access the contract.
 */
final class RpcClientAotProcessor implements BeanRegistrationAotProcessor {

	@Override
	public @Nullable BeanRegistrationAotContribution processAheadOfTime(RegisteredBean bean) {
		Class<?> type = bean.getBeanClass();
		return (type == RpcClientFactoryBean.class || type == ImportedContract.class)
				? new ClientContribution(contract(bean)) : null;
	}

	private static Class<?> contract(RegisteredBean bean) {
		ValueHolder argument = bean.getMergedBeanDefinition()
			.getConstructorArgumentValues()
			.getIndexedArgumentValue(0, Class.class);
		if (argument == null || !(argument.getValue() instanceof Class<?> contract)) {
			throw new IllegalStateException("Bean '%s' does not specify a contract".formatted(bean.getBeanName()));
		}
		return contract;
	}

	/**
	 * Generates the code of one client bean.
	 *
	 * @param type the contract's interface
	 */
	private record ClientContribution(Class<?> type) implements BeanRegistrationAotContribution {

		@Override
		public BeanRegistrationCodeFragments customizeBeanRegistrationCodeFragments(GenerationContext context,
				BeanRegistrationCodeFragments fragments) {
			// The contract may not be public, so the code goes into its package
			return new BeanRegistrationCodeFragmentsDecorator(fragments) {

				@Override
				public ClassName getTarget(RegisteredBean bean) {
					return ClassName.get(type());
				}

			};
		}

		@Override
		public void applyTo(GenerationContext context, BeanRegistrationCode code) {
			// Spring AOP proxies an advised client once more. Depending on
			// proxyTargetClass, that proxy also has the interface of
			// java.lang.reflect.Proxy
			context.getRuntimeHints()
				.proxies()
				.registerJdkProxy(this.type)
				.registerJdkProxy(AopProxyUtils.completeJdkProxyInterfaces(this.type))
				.registerJdkProxy(AopProxyUtils.completeJdkProxyInterfaces(this.type, Serializable.class));
			ReflectionHints hints = context.getRuntimeHints().reflection();
			ContractHints.register(Contract.of(this.type), hints);
			ContractHints.registerSpringData(Contract.of(this.type), context.getRuntimeHints());
			for (Method method : this.type.getMethods()) {
				if (method.isDefault()) {
					hints.registerMethod(method, ExecutableMode.INVOKE);
				}
			}
		}

	}

}
