package io.rpcnet.service;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;

import io.rpcnet.internal.export.UnannotatedExceptions;
import io.rpcnet.internal.server.route.RouteTable;

/**
 * Runs the checks of exported contracts that need all beans, or that load Jackson.
 *
 * @param routes the exported contracts
 */
record ServiceChecks(RouteTable routes) implements SmartInitializingSingleton, ApplicationListener<ApplicationReadyEvent> {

	@Override
	public void afterSingletonsInstantiated() {
		new UnannotatedExceptions(this.routes.contracts(), this.routes.listedErrors()).check();
	}

	@Override
	public void onApplicationEvent(ApplicationReadyEvent ready) {
		this.routes.prepareFormats();
	}

}
