package io.rpcnet.service;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;

import io.rpcnet.internal.export.RetryableContracts;
import io.rpcnet.internal.export.UnannotatedExceptions;
import io.rpcnet.internal.server.route.RouteTable;

/**
 * Runs the checks of exported contracts that need all beans, or that load Jackson.
 *
 * @param routes the exported contracts
 * @param beans the beans of the application
 */
record ServiceChecks(RouteTable routes, ConfigurableListableBeanFactory beans)
		implements
			SmartInitializingSingleton,
			ApplicationListener<ApplicationReadyEvent> {

	@Override
	public void afterSingletonsInstantiated() {
		new RetryableContracts(this.routes.contracts(), this.beans).check();
		new UnannotatedExceptions(this.routes.contracts()).check();
	}

	@Override
	public void onApplicationEvent(ApplicationReadyEvent ready) {
		this.routes.prepareFormats();
	}

}
