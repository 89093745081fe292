package io.rpcnet.client;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.util.ClassUtils;

import io.rpcnet.RpcContract;
import io.rpcnet.internal.injection.ClientDefinitions;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Registers a client bean for each contract that {@link ImportRpcClients} imports.
 *
 * @param environment evaluates conditions while packages are scanned
 * @param resourceLoader loads the scanned classes
 */
record RpcClientRegistrar(Environment environment,
		ResourceLoader resourceLoader) implements ImportBeanDefinitionRegistrar {

	private static final Logger logger = LoggerFactory.getLogger(RpcClientRegistrar.class);

	@Override
	public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
		MergedAnnotation<ImportRpcClients> annotation = importing.getAnnotations().get(ImportRpcClients.class);
		Set<Class<?>> contracts = new LinkedHashSet<>(Arrays.asList(annotation.getClassArray("types")));
		String[] packages = annotation.getStringArray("basePackages");
		if (packages.length == 0 && contracts.isEmpty()) {
			packages = new String[] { ClassUtils.getPackageName(importing.getClassName()) };
		}
		for (String basePackage : packages) {
			scan(basePackage, contracts);
		}
		if (contracts.isEmpty()) {
			StartupWarning.INEFFECTIVE_ANNOTATION.reportFor(importing.getClassName(), logger,
					"@ImportRpcClients on {} imports nothing: no interface in {} has @RpcContract. List the contracts in 'types', or their packages in 'basePackages'",
					importing.getClassName(), Arrays.toString(packages));
		}
		contracts.forEach(RpcClientRegistrar::requireInterface);
		ClientDefinitions.register(contracts, registry);
	}

	private void scan(String basePackage, Set<Class<?>> contracts) {
		ContractScanner scanner = new ContractScanner(this.environment);
		scanner.setResourceLoader(this.resourceLoader);
		for (BeanDefinition found : scanner.findCandidateComponents(basePackage)) {
			contracts.add(ClassUtils.resolveClassName(String.valueOf(found.getBeanClassName()),
					this.resourceLoader.getClassLoader()));
		}
	}

	private static void requireInterface(Class<?> contract) {
		if (!contract.isInterface()) {
			throw new FailureAnalyzedException(
					"@ImportRpcClients names %s, which is not an interface.".formatted(contract.getName()),
					"Specify the contract's interface, because a typed client is a proxy of that interface.");
		}
	}

	/** Scans for interfaces, where component scanning accepts only classes. */
	private static final class ContractScanner extends ClassPathScanningCandidateComponentProvider {

		private ContractScanner(Environment environment) {
			super(false, environment);
			addIncludeFilter(new AnnotationTypeFilter(RpcContract.class));
		}

		@Override
		protected boolean isCandidateComponent(AnnotatedBeanDefinition candidate) {
			return candidate.getMetadata().isInterface() && candidate.getMetadata().isIndependent();
		}

	}

}
