package io.rpcnet.internal.check.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.core.KotlinDetector;
import org.springframework.core.env.Environment;

import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.condition.OnRpcServerCondition;
import io.rpcnet.internal.injection.CompetingBeans;
import io.rpcnet.internal.settings.OptionalBeans;
import io.rpcnet.service.HandlerProperties;

/**
 * Selects the checks of services and clients. An application does not load those that it
 * cannot need.
 */
public final class ServiceChecks implements StartupCheck {

	private static final String IN_VIEW = "org.springframework.orm.jpa.support.OpenEntityManagerInView";

	@Override
	public List<Finding> check(ApplicationView application) {
		ConfigurableListableBeanFactory beans = application.beans();
		List<StartupCheck> checks = new ArrayList<>();
		if (allowServices(application.environment())) {
			checks.add(new HiddenServices());
		}
		if (beans.containsLocalBean(CompetingBeans.BEAN)) {
			checks.add(new HiddenClients(beans.getBean(CompetingBeans.BEAN, CompetingBeans.class), beans));
		}
		if (beans.getParentBeanFactory() != null) {
			checks.add(new ChildNodeCheck());
		}
		if (!application.contracts().isEmpty()) {
			addChecksOfContracts(beans, checks);
		}
		return application.findings(checks);
	}

	private static void addChecksOfContracts(ConfigurableListableBeanFactory beans, List<StartupCheck> checks) {
		checks.addAll(List.of(new ContractDeclarations(), new UnannotatedExceptions(), new IgnoredConstraints()));
		if (OptionalBeans.exist(beans, RetryableContracts.FRAMEWORK, RetryableContracts.SPRING_RETRY)) {
			checks.add(new RetryableContracts());
		}
		if (KotlinDetector.isKotlinPresent()) {
			checks.add(new LeakingResults());
		}
		if (beans.getBeanProvider(CacheAspectSupport.class).iterator().hasNext()) {
			checks.add(new CallerCacheKeys());
		}
		if (Objects.requireNonNullElse(beans.getBean(HandlerProperties.class).openEntityManager(),
				hasOpenInView(beans))) {
			checks.add(new LazyEntities());
		}
	}

	/** Return whether controllers have an open JPA entity manager over HTTP. */
	public static boolean hasOpenInView(ListableBeanFactory beans) {
		return OptionalBeans.exist(beans, IN_VIEW + "Interceptor", IN_VIEW + "Filter");
	}

	/** Return false if a node is configured to export no services. */
	static boolean allowServices(Environment environment) {
		ConditionOutcome configured = OnRpcServerCondition.byProperties(environment);
		return configured == null || configured.isMatch();
	}

}
