package io.rpcnet.internal.page;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;

import io.rpcnet.internal.operations.endpoint.WebAccess;

/**
 * Tells whether the {@code rpcnet} endpoint offers the actions of this node over HTTP.
 * The endpoint's bean does not show that, because JMX also needs it.
 *
 * @param endpoints the web endpoints, to which Spring Boot has applied exposure, access
 * and filters
 * @param access decides whether requests may run the actions that are offered
 */
public record WebControl(ObjectProvider<WebEndpointsSupplier> endpoints, WebAccess access) {

	/** Return why the page must not run actions, or null if it may. */
	@Nullable String rejection() {
		return isOffered() ? this.access.rejection() : "The 'rpcnet' endpoint must be exposed over HTTP, and "
				+ "'management.endpoint.rpcnet.access' must be 'unrestricted'.";
	}

	/**
	 * Return whether the page shows its buttons. It also does if only {@link WebAccess}
	 * rejects their requests, so that the operator sees what to set.
	 */
	boolean isOffered() {
		return this.endpoints.stream()
			.flatMap((exposed) -> exposed.getEndpoints().stream())
			.filter((endpoint) -> endpoint.getEndpointId().equals(WebAccess.ENDPOINT))
			.flatMap((endpoint) -> endpoint.getOperations().stream())
			.anyMatch((operation) -> operation.getType() == OperationType.WRITE);
	}

}
