package io.rpcnet.internal.operations.endpoint;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.operations.Requester;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * The {@link RpcWebEndpoint} of reactive web servers.
 *
 * @param endpoint the extended endpoint
 * @param access decides whether requests may run actions
 * @param requester finds the sender of the subscriber's request
 */
@EndpointWebExtension(endpoint = RpcEndpoint.class)
public record RpcReactiveWebEndpoint(RpcEndpoint endpoint, WebAccess access, Mono<Requester> requester) {

	@ReadOperation
	WebEndpointResponse<?> view(@Selector String view) {
		return RpcWebEndpoint.response(this.endpoint.report().view(view));
	}

	@WriteOperation
	Mono<WebEndpointResponse<?>> control(@Selector String action) {
		return describe(action, null, null);
	}

	@WriteOperation
	Mono<WebEndpointResponse<?>> describe(@Selector String part, @Nullable Integer weight, @Nullable String tags) {
		// Some actions read or write files, which would block an event loop
		return this.requester.publishOn(RpcScheduler.REQUESTS.get())
			.map((who) -> RpcWebEndpoint.change(this.endpoint, this.access, part, weight, tags, who));
	}

}
