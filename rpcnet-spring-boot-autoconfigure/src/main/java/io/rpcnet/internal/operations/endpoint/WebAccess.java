package io.rpcnet.internal.operations.endpoint;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.autoconfigure.endpoint.PropertiesEndpointAccessResolver;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.core.env.Environment;

/**
 * Makes the endpoint read-only on the application's port, unless its access is set. The
 * endpoint's default access cannot express that, because it also applies to JMX and to a
 * separate management port.
 *
 * @param rejection why HTTP requests must not run actions, or null if they may
 */
public record WebAccess(@Nullable String rejection) {

	/** The id of the endpoint. */
	public static final EndpointId ENDPOINT = EndpointId.of("rpcnet");

	private static final String READ_ONLY = "The 'rpcnet' endpoint is read-only on the application's port. Set "
			+ "'management.server.port' to a port that only operators can reach. If this port is protected, set "
			+ "'management.endpoint.rpcnet.access' to 'unrestricted' instead.";

	public static WebAccess of(Environment environment) {
		boolean shared = ManagementPortType.get(environment) == ManagementPortType.SAME;
		// Not Boot's bean, which caches the first result for each endpoint
		Access access = new PropertiesEndpointAccessResolver(environment).accessFor(ENDPOINT,
				shared ? Access.READ_ONLY : Access.UNRESTRICTED);
		return new WebAccess((access == Access.UNRESTRICTED) ? null : READ_ONLY);
	}

}
