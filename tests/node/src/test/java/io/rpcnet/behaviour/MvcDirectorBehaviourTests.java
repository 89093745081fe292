package io.rpcnet.behaviour;

import org.junit.jupiter.api.Tag;

/**
 * Tests the behaviour of a member behind a director that is called through Spring MVC.
 */
@Tag("slow")
class MvcDirectorBehaviourTests extends AbstractWorkerBehaviourTests {

	MvcDirectorBehaviourTests() {
		super(new HttpDirectorTopology(WebStack.MVC, new DirectorTopology()));
	}

}
