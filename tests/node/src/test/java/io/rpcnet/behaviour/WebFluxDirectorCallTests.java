package io.rpcnet.behaviour;

import org.junit.jupiter.api.Tag;

/**
 * Tests calls over HTTP through a director with Spring WebFlux.
 */
@Tag("slow")
class WebFluxDirectorCallTests extends AbstractHttpCallBehaviourTests {

	WebFluxDirectorCallTests() {
		super(new HttpDirectorTopology(WebStack.WEBFLUX, new DirectorTopology()));
	}

}
