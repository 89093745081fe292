package io.rpcnet.internal.page;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;

import io.rpcnet.internal.operations.NodeControl;

/**
 * Gives the page the actions of this node only if the {@code rpcnet} endpoint offers them
 * over HTTP. The endpoint's bean does not show that, because JMX also needs it.
 *
 * @param endpoints the web endpoints, to which Spring Boot has applied exposure, access
 * and filters
 * @param control returns the actions of this node
 */
public record WebControl(ObjectProvider<WebEndpointsSupplier> endpoints,
		Supplier<NodeControl> control) implements Supplier<@Nullable NodeControl> {

	private static final EndpointId ENDPOINT = EndpointId.of("rpcnet");

	@Override
	public @Nullable NodeControl get() {
		return isWritable(this.endpoints) ? this.control.get() : null;
	}

	/**
	 * Return whether the {@code rpcnet} endpoint changes this node on HTTP requests.
	 */
	public static boolean isWritable(ObjectProvider<WebEndpointsSupplier> endpoints) {
		return endpoints.stream()
			.flatMap((exposed) -> exposed.getEndpoints().stream())
			.filter((endpoint) -> endpoint.getEndpointId().equals(ENDPOINT))
			.flatMap((endpoint) -> endpoint.getOperations().stream())
			.anyMatch((operation) -> operation.getType() == OperationType.WRITE);
	}

}
