package io.rpcnet.behaviour.http;

/**
 * Tests calls over HTTP to a worker with Spring MVC.
 */
class MvcCallTests extends AbstractHttpCallBehaviourTests {

	MvcCallTests() {
		super(new HttpDirectTopology(WebStack.MVC));
	}

}
