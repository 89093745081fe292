package io.rpcnet.behaviour.http;

import org.junit.jupiter.api.Tag;

import io.rpcnet.behaviour.AbstractWorkerBehaviourTests;
import io.rpcnet.behaviour.DirectorTopology;

/**
 * Tests the behaviour of a member behind a director that is called through Spring MVC.
 */
@Tag("slow")
class MvcDirectorBehaviourTests extends AbstractWorkerBehaviourTests {

	MvcDirectorBehaviourTests() {
		super(new HttpDirectorTopology(WebStack.MVC, new DirectorTopology()));
	}

}
