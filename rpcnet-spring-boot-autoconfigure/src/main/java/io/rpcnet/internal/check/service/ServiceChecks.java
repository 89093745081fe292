package io.rpcnet.internal.check.service;

import java.util.ArrayList;
import java.util.List;

import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.condition.OnRpcServerCondition;

/**
 * Selects the checks of services. An application does not load those that it cannot need.
 */
public final class ServiceChecks implements StartupCheck {

	@Override
	public List<Finding> check(ApplicationView application) {
		List<StartupCheck> checks = new ArrayList<>();
		if (allowServices(application.environment())) {
			checks.add(new HiddenServices());
		}
		if (application.beans().getParentBeanFactory() != null) {
			checks.add(new ChildNodeCheck());
		}
		if (!application.contracts().isEmpty()) {
			checks.addAll(List.of(new ContractDeclarations(), new RetryableContracts(), new UnannotatedExceptions(),
					new LeakingResults(), new IgnoredConstraints(), new CallerCacheKeys()));
			if (ClassUtils.isPresent("org.springframework.transaction.interceptor.TransactionAttributeSource", null)) {
				checks.add(new CommittedErrors());
			}
		}
		return application.findings(checks);
	}

	/** Return false if a node is configured to export no services. */
	static boolean allowServices(Environment environment) {
		ConditionOutcome configured = OnRpcServerCondition.byProperties(environment);
		return configured == null || configured.isMatch();
	}

}
