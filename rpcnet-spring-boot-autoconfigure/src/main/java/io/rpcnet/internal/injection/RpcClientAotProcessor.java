package io.rpcnet.internal.injection;

import java.io.Serializable;
import java.lang.reflect.Method;
import java.util.LinkedHashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aot.generate.GenerationContext;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.factory.aot.BeanRegistrationAotContribution;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.aot.BeanRegistrationCode;
import org.springframework.beans.factory.aot.BeanRegistrationCodeFragments;
import org.springframework.beans.factory.aot.BeanRegistrationCodeFragmentsDecorator;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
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
		if (type != RpcClientFactoryBean.class && type != ImportedContract.class) {
			return null;
		}
		Class<?> contract = contract(bean);
		return new ClientContribution(contract, httpInterfaces(contract, bean.getBeanFactory()));
	}

	// The protocol may be switched after the build, so its property is not read
	private static Set<Class<?>> httpInterfaces(Class<?> contract, ConfigurableListableBeanFactory beans) {
		Set<Class<?>> found = new LinkedHashSet<>();
		for (String name : beans.getBeanNamesForType(contract, true, false)) {
			Class<?> type = beans.getType(name, false);
			if (type != null && type.isInterface() && !type.isSealed()) {
				found.add(type);
			}
		}
		return found;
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
	 * @param httpInterfaces the bean types that {@link ProtocolSwitch} may replace
	 */
	private record ClientContribution(Class<?> type,
			Set<Class<?>> httpInterfaces) implements BeanRegistrationAotContribution {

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
			RuntimeHints hints = context.getRuntimeHints();
			ContractHints.register(Contract.of(this.type), hints.reflection());
			ContractHints.registerSpringData(Contract.of(this.type), hints);
			registerProxy(this.type, hints);
			this.httpInterfaces.forEach((http) -> registerProxy(http, hints));
		}

		private static void registerProxy(Class<?> type, RuntimeHints hints) {
			// Spring AOP proxies an advised client once more.
			// Depending on proxyTargetClass, that proxy also has
			// the interface of java.lang.reflect.Proxy
			hints.proxies()
				.registerJdkProxy(type)
				.registerJdkProxy(AopProxyUtils.completeJdkProxyInterfaces(type))
				.registerJdkProxy(AopProxyUtils.completeJdkProxyInterfaces(type, Serializable.class));
			for (Method method : type.getMethods()) {
				hints.reflection().registerMethod(method, ExecutableMode.INVOKE);
			}
		}

	}

}
