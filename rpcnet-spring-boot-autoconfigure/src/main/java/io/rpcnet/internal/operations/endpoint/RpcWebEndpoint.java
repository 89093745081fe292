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
 * and rejected requests.
 *
 * @param endpoint the extended endpoint
 * @param access decides whether requests may run actions
 * @param requester finds the sender of the current thread's request
 */
@EndpointWebExtension(endpoint = RpcEndpoint.class)
public record RpcWebEndpoint(RpcEndpoint endpoint, WebAccess access, Supplier<Requester> requester) {

	private static final int FORBIDDEN = 403;

	/** Spring Boot responds with this status if the endpoint's access is read-only. */
	private static final int METHOD_NOT_ALLOWED = 405;

	@ReadOperation
	WebEndpointResponse<?> view(@Selector String view) {
		return response(this.endpoint.report().view(view));
	}

	@WriteOperation
	WebEndpointResponse<?> control(@Selector String action) {
		return change(this.endpoint, this.access, action, null, null, this.requester.get());
	}

	// Boot selects operations by content type, and every JSON request arrives here
	@WriteOperation
	WebEndpointResponse<?> describe(@Selector String part, @Nullable Integer weight, @Nullable String tags) {
		return change(this.endpoint, this.access, part, weight, tags, this.requester.get());
	}

	static WebEndpointResponse<?> change(RpcEndpoint endpoint, WebAccess access, String action,
			@Nullable Integer weight, @Nullable String tags, Requester who) {
		if (access.rejection() != null) {
			return reject(endpoint, action, who, access.rejection(), METHOD_NOT_ALLOWED);
		}
		if (who.rejection() != null) {
			return reject(endpoint, action, who, who.rejection(), FORBIDDEN);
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

	private static WebEndpointResponse<?> reject(RpcEndpoint endpoint, String action, Requester who, String reason,
			int status) {
		endpoint.control().reject(action, who, reason);
		return new WebEndpointResponse<>(Map.of("message", reason), status);
	}

	static WebEndpointResponse<?> response(@Nullable Object found) {
		return (found != null) ? new WebEndpointResponse<>(found)
				: new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND);
	}

}
