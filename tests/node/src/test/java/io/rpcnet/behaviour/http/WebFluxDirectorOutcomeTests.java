package io.rpcnet.behaviour.http;

/**
 * Tests the statuses and the input of calls on Spring WebFlux, through a director.
 */
class WebFluxDirectorOutcomeTests extends AbstractHttpOutcomeTests {

	WebFluxDirectorOutcomeTests() {
		super(WebStack.WEBFLUX, true);
	}

}
