package io.rpcnet.internal.condition;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationImportSelector;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.AnnotationAttributes;
import org.springframework.core.type.AnnotationMetadata;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.NodeRegistry;
import io.rpcnet.internal.export.ServiceSearch;
import io.rpcnet.transport.RpcServer;

/**
 * Imports the auto-configurations that {@link UnusedStarterFilter} has held back, if the
 * application is a node after all. It may add its properties late, or define its own
 * membership. Spring reads this class after it has registered all other beans.
 */
@Import(PostponedImports.Selector.class)
final class PostponedImports {

	private static final String NAME = PostponedImports.class.getName();

	private PostponedImports() {
	}

	/**
	 * Postpone auto-configurations, unless that has already been done.
	 * @return whether they are postponed
	 */
	static boolean register(List<String> configurations, BeanDefinitionRegistry registry) {
		if (configurations.isEmpty() || registry.containsBeanDefinition(NAME)) {
			return false;
		}
		RootBeanDefinition definition = new RootBeanDefinition(PostponedImports.class);
		definition.setRole(BeanDefinition.ROLE_INFRASTRUCTURE);
		definition.setLazyInit(true);
		definition.setAttribute(NAME, configurations.toArray(String[]::new));
		registry.registerBeanDefinition(NAME, definition);
		return true;
	}

	/**
	 * Extends Boot's selector, which sorts the auto-configurations.
	 */
	static final class Selector extends AutoConfigurationImportSelector {

		@Override
		protected List<String> getCandidateConfigurations(AnnotationMetadata metadata,
				@Nullable AnnotationAttributes attributes) {
			ConfigurableListableBeanFactory beans = getBeanFactory();
			ConditionEvaluationReport report = ConditionEvaluationReport.get(beans);
			List<String> postponed = new ArrayList<>(
					Arrays.asList((String[]) Objects.requireNonNull(beans.getBeanDefinition(NAME).getAttribute(NAME))));
			// An annotation also excludes what other annotations import
			postponed.removeAll(report.getExclusions());
			if (OnSettingsCondition.isMatch(getEnvironment()) || hasPartOfANode(beans)) {
				return postponed;
			}
			ConditionOutcome outcome = ConditionOutcome
				.noMatch("no property under 'rpcnet' is set, and there is neither a service nor cluster membership");
			postponed.forEach((name) -> report.recordConditionEvaluation(name, new OnRpcNodeCondition(), outcome));
			return List.of();
		}

		private static boolean hasPartOfANode(ConfigurableListableBeanFactory beans) {
			return ServiceSearch.in(beans).hasService()
					|| Stream.of(RpcServer.class, ClusterMembership.class, NodeRegistry.class)
						.anyMatch((type) -> OnRpcNodeCondition.has(type, beans));
		}

		@Override
		protected @Nullable AnnotationAttributes getAttributes(AnnotationMetadata metadata) {
			return null;
		}

		// Exclusions and filters have already been applied

		@Override
		protected Set<String> getExclusions(AnnotationMetadata metadata, @Nullable AnnotationAttributes attributes) {
			return Set.of();
		}

		@Override
		protected List<AutoConfigurationImportFilter> getAutoConfigurationImportFilters() {
			return List.of();
		}

	}

}
