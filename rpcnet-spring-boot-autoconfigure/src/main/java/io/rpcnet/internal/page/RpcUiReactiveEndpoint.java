package io.rpcnet.internal.page;

import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.cli.page.ClusterPage;
import io.rpcnet.internal.operations.Requester;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * The {@link RpcUiEndpoint} of reactive web servers.
 *
 * @param responses the page and its parts
 * @param requester finds the sender of the subscriber's request
 */
@EndpointWebExtension(endpoint = RpcUiEndpoint.class)
public record RpcUiReactiveEndpoint(WebUiResponses responses, Mono<Requester> requester) {

	@ReadOperation(produces = ClusterPage.CONTENT_TYPE)
	Mono<WebEndpointResponse<?>> page() {
		return respond(this.responses::page);
	}

	@ReadOperation
	Mono<WebEndpointResponse<?>> part(@Selector String part) {
		return respond((who) -> this.responses.part(part, who));
	}

	@WriteOperation
	Mono<WebEndpointResponse<?>> act(@Selector String action, @Nullable String route, @Nullable Integer version,
			@Nullable Boolean stream, @Nullable String arguments) {
		return respond((who) -> this.responses.act(action, RpcUiEndpoint.call(route, version, stream, arguments), who));
	}

	// Waits for other nodes, which would block an event loop
	private Mono<WebEndpointResponse<?>> respond(Function<Requester, WebEndpointResponse<?>> response) {
		return this.requester.publishOn(RpcScheduler.REQUESTS.get()).map(response);
	}

}
