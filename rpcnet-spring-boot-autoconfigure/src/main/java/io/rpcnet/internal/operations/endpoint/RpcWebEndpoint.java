package io.rpcnet.internal.operations.endpoint;

import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

import io.rpcnet.internal.operations.Requester;

/**
 * Web extension of the endpoint, with HTTP statuses for unknown views, unknown actions
 * and requests from web pages of other origins.
 *
 * @param endpoint the extended endpoint
 * @param requester finds the sender of the current thread's request
 */
@EndpointWebExtension(endpoint = RpcEndpoint.class)
public record RpcWebEndpoint(RpcEndpoint endpoint, Supplier<Requester> requester) {

	private static final int FORBIDDEN = 403;

	@ReadOperation
	WebEndpointResponse<?> view(@Selector String view) {
		return response(this.endpoint.report().view(view));
	}

	@WriteOperation
	WebEndpointResponse<?> control(@Selector String action) {
		return change(this.endpoint, action, null, null, this.requester.get());
	}

	// Boot selects operations by content type, and every JSON request arrives here
	@WriteOperation
	WebEndpointResponse<?> describe(@Selector String part, @Nullable Integer weight, @Nullable String tags) {
		return change(this.endpoint, part, weight, tags, this.requester.get());
	}

	static WebEndpointResponse<?> change(RpcEndpoint endpoint, String action, @Nullable Integer weight,
			@Nullable String tags, Requester who) {
		if (who.rejection() != null) {
			endpoint.control().reject(action, who, who.rejection());
			return new WebEndpointResponse<>(Map.of("message", who.rejection()), FORBIDDEN);
		}
		try {
			return response(endpoint.control().change(action, weight, tags, who));
		}
		catch (IllegalArgumentException | IllegalStateException ex) {
			// For an exception, Boot would send the status without the reason
			return new WebEndpointResponse<>(Map.of("message", String.valueOf(ex.getMessage())),
					WebEndpointResponse.STATUS_BAD_REQUEST);
		}
	}

	static WebEndpointResponse<?> response(@Nullable Object found) {
		return (found != null) ? new WebEndpointResponse<>(found)
				: new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND);
	}

}
