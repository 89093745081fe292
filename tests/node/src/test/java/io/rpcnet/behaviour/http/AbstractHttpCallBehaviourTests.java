package io.rpcnet.behaviour.http;

import io.rpcnet.behaviour.AbstractCallBehaviourTests;
import io.rpcnet.behaviour.Topology;

/**
 * Adds the tests of what only an HTTP client sees: statuses, headers and events.
 */
abstract class AbstractHttpCallBehaviourTests extends AbstractCallBehaviourTests
		implements HttpResponseBehaviour, HttpStreamBehaviour, HttpCallerBehaviour {

	AbstractHttpCallBehaviourTests(Topology topology, String... properties) {
		super(topology, properties);
	}

}
