package io.rpcnet.behaviour.http;

import org.junit.jupiter.api.Tag;

import io.rpcnet.behaviour.AbstractWorkerBehaviourTests;
import io.rpcnet.behaviour.AttachedTopology;

/**
 * Tests the behaviour of an attached worker behind a director that is called through
 * Spring WebFlux.
 */
@Tag("slow")
class WebFluxDirectorBehaviourTests extends AbstractWorkerBehaviourTests {

	WebFluxDirectorBehaviourTests() {
		super(new HttpDirectorTopology(WebStack.WEBFLUX, new AttachedTopology()));
	}

}
