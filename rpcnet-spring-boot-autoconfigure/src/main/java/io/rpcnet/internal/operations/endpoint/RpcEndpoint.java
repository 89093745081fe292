package io.rpcnet.internal.operations.endpoint;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;

import io.rpcnet.internal.operations.NodeControl;
import io.rpcnet.internal.operations.Requester;
import io.rpcnet.internal.operations.view.NodeReport;
import io.rpcnet.internal.operations.view.NodeViews;

/**
 * Actuator endpoint that describes this node and the cluster, and runs actions such as
 * draining.
 */
@Endpoint(id = "rpcnet")
public record RpcEndpoint(NodeReport report, NodeControl control) {

	@ReadOperation
	NodeViews.Overview node() {
		return this.report.overview();
	}

	@ReadOperation
	public Object view(@Selector String view) {
		return require(this.report.view(view), "There is no view '%s' of this node.".formatted(view), "No such view");
	}

	@WriteOperation
	Object control(@Selector String action) {
		return describe(action, null, null);
	}

	@WriteOperation
	Object describe(@Selector String part, @Nullable Integer weight, @Nullable String tags) {
		try {
			return require(this.control.change(part, weight, tags, Requester.UNKNOWN),
					"There is no action '%s' on this node.".formatted(part), "No such action");
		}
		catch (IllegalArgumentException | IllegalStateException ex) {
			String reason = String.valueOf(ex.getMessage());
			throw new InvalidEndpointRequestException(reason, reason);
		}
	}

	private static Object require(@Nullable Object found, String message, String reason) {
		if (found == null) {
			throw new InvalidEndpointRequestException(message, reason);
		}
		return found;
	}

}
