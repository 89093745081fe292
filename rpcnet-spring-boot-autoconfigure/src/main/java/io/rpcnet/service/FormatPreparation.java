package io.rpcnet.service;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;

import io.rpcnet.internal.server.route.RouteTable;

/**
 * Loads Jackson for the exported contracts once the application is ready.
 *
 * @param routes the exported contracts
 */
record FormatPreparation(RouteTable routes) implements ApplicationListener<ApplicationReadyEvent> {

	@Override
	public void onApplicationEvent(ApplicationReadyEvent ready) {
		this.routes.prepareFormats();
	}

}
