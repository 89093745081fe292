package io.rpcnet.behaviour.http;

import io.rpcnet.behaviour.Fixture;
import io.rpcnet.behaviour.HttpCaller;
import io.rpcnet.behaviour.TestNode;

/**
 * The {@link Fixture} of tests whose caller uses HTTP.
 */
interface HttpFixture extends Fixture {

	/**
	 * Call a method of {@code Shop}.
	 * @param headers names and values in turn
	 */
	default HttpCaller.Response post(String method, String json, String... headers) {
		return cluster().http().post("behaviour.Shop/v1/" + method, json, headers);
	}

	/** Return the body of a call whose only parameter is {@code id}. */
	default String withId(String id) {
		return "{\"id\":\"%s\"}".formatted(id);
	}

	/** Return the node whose web server is called. */
	default TestNode httpNode() {
		TestNode router = cluster().router();
		return router.context().getEnvironment().containsProperty("local.server.port") ? router
				: cluster().sharedWorker().node();
	}

}
