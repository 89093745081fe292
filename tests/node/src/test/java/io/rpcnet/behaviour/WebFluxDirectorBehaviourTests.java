package io.rpcnet.behaviour;

import org.junit.jupiter.api.Tag;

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
