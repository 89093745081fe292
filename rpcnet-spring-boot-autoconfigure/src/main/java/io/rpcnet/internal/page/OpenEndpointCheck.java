package io.rpcnet.internal.page;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.core.env.Environment;

import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.settings.BoundProperties;

/**
 * Warns if any HTTP client of the application can drain the node. A separate management
 * port counts as protected, because a firewall in front of it cannot be detected.
 *
 * @param environment contains the ports and addresses
 * @param control reports whether the endpoint accepts changes
 * @param filterChain whether the application has a security filter chain
 */
public record OpenEndpointCheck(Environment environment, WebControl control,
		boolean filterChain) implements SmartInitializingSingleton {

	private static final Logger logger = LoggerFactory.getLogger(OpenEndpointCheck.class);

	@Override
	public void afterSingletonsInstantiated() {
		// The HTTP gateway has its own warning
		boolean reported = !BoundProperties.list("rpcnet.http.contracts", this.environment).isEmpty();
		boolean restricted = ManagementPortType.get(this.environment) != ManagementPortType.SAME
				|| this.environment.getProperty("server.address", "").matches("localhost|127\\..*|::1")
				|| this.filterChain;
		if (!reported && !restricted && this.control.isWritable()) {
			StartupWarning.OPEN_MANAGEMENT_PORT.report(logger,
					"Any HTTP client of this application can drain it through the 'rpcnet' Actuator endpoint. Set "
							+ "'management.server.port' to a port that clients cannot reach, set "
							+ "'management.endpoint.rpcnet.access=read-only', or add a Spring Security filter chain");
		}
	}

}
