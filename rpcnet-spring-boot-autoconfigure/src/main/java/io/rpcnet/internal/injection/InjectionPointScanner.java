package io.rpcnet.internal.injection;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.aot.AotDetector;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionBuilder;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.util.ReflectionUtils;

import io.rpcnet.client.RpcClient;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.export.FactoryMethodServices;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Registers a client bean for each contract that a bean injects with {@link RpcClient},
 * and the bean that decides between a client and other beans of its type.
 * <p>
 * It is also an initializer, because test slices have none of RpcNet's
 * auto-configurations.
 */
public final class InjectionPointScanner implements BeanDefinitionRegistryPostProcessor,
		BeanFactoryInitializationAotProcessor, ApplicationContextInitializer<ConfigurableApplicationContext> {

	/** The name of this bean. */
	public static final String NAME = "rpcInjectionPointScanner";

	@Override
	public void initialize(ConfigurableApplicationContext context) {
		if (!AotDetector.useGeneratedArtifacts() && context instanceof BeanDefinitionRegistry registry) {
			RootBeanDefinition scanner = new RootBeanDefinition(InjectionPointScanner.class);
			scanner.setAutowireCandidate(false);
			registerIfMissing(NAME, scanner, registry);
		}
	}

	@Override
	public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
		if (registry instanceof ConfigurableListableBeanFactory beans) {
			List<Class<?>> imported = ClientDefinitions.registered(registry).toList();
			List<Class<?>> contracts = Arrays.stream(beans.getBeanDefinitionNames())
				.flatMap((name) -> injectedBy(name, beans).stream())
				.filter(InjectedClient::mayBeContract)
				.distinct()
				.toList();
			if (!contracts.isEmpty()) {
				ClientDefinitions.register(contracts, registry);
				registerResolver(registry);
			}
			registerCompetition(imported, registry, beans);
		}
	}

	// Most applications do not need this bean
	private static void registerCompetition(List<Class<?>> imported, BeanDefinitionRegistry registry,
			ConfigurableListableBeanFactory beans) {
		ContractProtocols protocols = ContractProtocols.read(environment(beans));
		Set<Class<?>> byType = new LinkedHashSet<>(imported);
		if (protocols.areSet()) {
			withProtocol(protocols, beans).forEach(byType::add);
			byType.forEach((contract) -> ClientDefinitions.importContract(contract, registry));
		}
		if (protocols.areSet() || ClientDefinitions.registered(registry)
			.anyMatch((contract) -> !CompetingBeans.of(contract, beans).isEmpty())) {

			BeanDefinitionBuilder competing = BeanDefinitionBuilder.rootBeanDefinition(CompetingBeans.class)
				.setAutowireMode(AbstractBeanDefinition.AUTOWIRE_CONSTRUCTOR)
				.addConstructorArgValue(byType.stream().map(Class::getName).toList());
			registerIfMissing(CompetingBeans.BEAN, competing.getBeanDefinition(), registry);
		}
	}

	/** Return the contracts of the HTTP clients for which a protocol is set. */
	public static Stream<Class<?>> withProtocol(ContractProtocols protocols, ConfigurableListableBeanFactory beans) {
		return Stream.of(beans.getBeanNamesForType(Object.class, true, false))
			.map((name) -> ResolvableType.forClass(beans.getType(name, false)).toClass())
			.filter(Class::isInterface)
			.flatMap(protocols::contractsOf);
	}

	private static void registerResolver(BeanDefinitionRegistry registry) {
		if (registry.containsBeanDefinition("rpcInjectedClient")) {
			return;
		}
		RootBeanDefinition injected = new RootBeanDefinition(InjectedClient.class);
		injected.setScope(BeanDefinition.SCOPE_PROTOTYPE);
		injected.setAutowireCandidate(false);
		registerIfMissing("rpcInjectedClient", injected, registry);
		registerIfMissing("rpcTaggedClients", new RootBeanDefinition(TaggedClients.class), registry);
	}

	private static void registerIfMissing(String name, BeanDefinition definition, BeanDefinitionRegistry registry) {
		if (!registry.containsBeanDefinition(name)) {
			definition.setRole(BeanDefinition.ROLE_INFRASTRUCTURE);
			registry.registerBeanDefinition(name, definition);
		}
	}

	/** Return the contracts that a bean injects with {@link RpcClient}. */
	public static List<Class<?>> injectedBy(String name, ConfigurableListableBeanFactory beans) {
		List<Class<?>> found = new ArrayList<>();
		BeanDefinition definition = beans.getBeanDefinition(name);
		if (definition.isAbstract() || name.equals(NAME) || FactoryMethodServices.isOfLibrary(beans, name)
				|| Contract.isOfFramework(String.valueOf(definition.getBeanClassName()))) {
			return found;
		}
		try {
			Class<?> type = beans.getType(beans.isFactoryBean(name) ? BeanFactory.FACTORY_BEAN_PREFIX + name : name,
					false);
			if (type != null) {
				scan(type, found);
			}
			if (beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition root
					&& root.getResolvedFactoryMethod() != null) {
				scan(root.getResolvedFactoryMethod(), root.getResolvedFactoryMethod().getDeclaringClass(), found);
			}
		}
		catch (BeansException | IllegalStateException | LinkageError ex) {
			// Spring reports a class that it cannot load if the bean is ever needed
		}
		return found;
	}

	private static void scan(Class<?> type, List<Class<?>> found) {
		ReflectionUtils.doWithFields(type, (field) -> found.add(contract(ResolvableType.forField(field, type))),
				InjectionPointScanner::isAnnotated);
		ReflectionUtils.doWithFields(type, InjectionPointScanner::warnIfStatic);
		ReflectionUtils.doWithMethods(type, InjectionPointScanner::warnIfStatic);
		// A @Bean method counts only if its conditions have matched
		ReflectionUtils.doWithMethods(type, (method) -> scan(method, type, found),
				(method) -> !method.isAnnotationPresent(Bean.class));
		Stream.of(type.getDeclaredConstructors()).forEach((constructor) -> scan(constructor, type, found));
	}

	private static <M extends Member & AnnotatedElement> void warnIfStatic(M member) {
		if (Modifier.isStatic(member.getModifiers()) && isAnnotated(member)
				&& !member.isAnnotationPresent(Bean.class)) {
			StartupWarning.INEFFECTIVE_ANNOTATION.reportFor(member.getDeclaringClass().getName(),
					LoggerFactory.getLogger(InjectionPointScanner.class),
					"@RpcClient injects nothing into {}.{}, because it is static. Remove 'static'",
					member.getDeclaringClass().getName(), member.getName());
		}
	}

	private static void scan(Executable executable, Class<?> owner, List<Class<?>> found) {
		for (Parameter parameter : executable.getParameters()) {
			if (isAnnotated(parameter) || isAnnotated(executable)) {
				found.add(contract(ResolvableType
					.forMethodParameter(MethodParameter.forParameter(parameter).withContainingClass(owner))));
			}
		}
	}

	private static Class<?> contract(ResolvableType injected) {
		Class<?> raw = injected.toClass();
		boolean wrapped = raw == Optional.class || ObjectFactory.class.isAssignableFrom(raw)
				|| raw.getName().equals("jakarta.inject.Provider");
		return wrapped ? injected.getGeneric().toClass() : raw;
	}

	private static boolean isAnnotated(AnnotatedElement element) {
		return element.getAnnotations().length > 0 && AnnotatedElementUtils.isAnnotated(element, RpcClient.class);
	}

	// Spring omits such a processor from the generated code, which
	// already has the clients
	@Override
	public @Nullable BeanFactoryInitializationAotContribution processAheadOfTime(
			ConfigurableListableBeanFactory beans) {
		return null;
	}

	static Environment environment(BeanFactory beans) {
		return beans.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, Environment.class);
	}

}
