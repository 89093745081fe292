package io.rpcnet.internal.check.service;

import java.util.List;

import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;

/**
 * The checks of services. An application without services loads none of their classes.
 */
public final class ServiceChecks implements StartupCheck {

	@Override
	public List<Finding> check(ApplicationView application) {
		return application.contracts().isEmpty() ? List.of() : new RetryableContracts().check(application);
	}

}
