package io.rpcnet.internal.page;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;

/**
 * Tells whether the {@code rpcnet} endpoint offers the actions of this node over HTTP.
 * The endpoint's bean does not show that, because JMX also needs it.
 *
 * @param endpoints the web endpoints, to which Spring Boot has applied exposure, access
 * and filters
 */
public record WebControl(ObjectProvider<WebEndpointsSupplier> endpoints) {

	private static final EndpointId ENDPOINT = EndpointId.of("rpcnet");

	/**
	 * Return whether the {@code rpcnet} endpoint changes this node on HTTP requests.
	 */
	public boolean isWritable() {
		return this.endpoints.stream()
			.flatMap((exposed) -> exposed.getEndpoints().stream())
			.filter((endpoint) -> endpoint.getEndpointId().equals(ENDPOINT))
			.flatMap((endpoint) -> endpoint.getOperations().stream())
			.anyMatch((operation) -> operation.getType() == OperationType.WRITE);
	}

}
