package io.rpcnet.behaviour;

/**
 * Tests calls over HTTP through a director with Spring WebFlux.
 */
class WebFluxDirectorCallTests extends AbstractHttpCallBehaviourTests {

	WebFluxDirectorCallTests() {
		super(new HttpDirectorTopology(WebStack.WEBFLUX, new DirectorTopology()));
	}

}
