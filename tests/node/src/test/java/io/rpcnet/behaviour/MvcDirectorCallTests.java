package io.rpcnet.behaviour;

import org.junit.jupiter.api.Tag;

/**
 * Tests calls over HTTP through a director with Spring MVC.
 */
@Tag("slow")
class MvcDirectorCallTests extends AbstractHttpCallBehaviourTests {

	MvcDirectorCallTests() {
		super(new HttpDirectorTopology(WebStack.MVC, new DirectorTopology()));
	}

}
