package io.rpcnet.behaviour.http;

import org.junit.jupiter.api.Tag;

import io.rpcnet.behaviour.DirectorTopology;

/**
 * Tests calls over HTTP through a director with Spring WebFlux.
 */
@Tag("slow")
class WebFluxDirectorCallTests extends AbstractHttpCallBehaviourTests {

	WebFluxDirectorCallTests() {
		super(new HttpDirectorTopology(WebStack.WEBFLUX, new DirectorTopology()));
	}

}
