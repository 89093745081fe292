package io.rpcnet.behaviour.http;

import org.junit.jupiter.api.Tag;

import io.rpcnet.behaviour.DirectorTopology;

/**
 * Tests calls over HTTP through a director with Spring MVC.
 */
@Tag("slow")
class MvcDirectorCallTests extends AbstractHttpCallBehaviourTests {

	MvcDirectorCallTests() {
		super(new HttpDirectorTopology(WebStack.MVC, new DirectorTopology()));
	}

}
