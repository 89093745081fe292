package io.rpcnet.behaviour.http;

import org.junit.jupiter.api.Tag;

/**
 * Tests calls over HTTP to a worker with Spring WebFlux.
 */
@Tag("slow")
class WebFluxCallTests extends AbstractHttpCallBehaviourTests {

	WebFluxCallTests() {
		super(new HttpDirectTopology(WebStack.WEBFLUX));
	}

}
