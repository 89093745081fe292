package io.rpcnet.behaviour;

import org.junit.jupiter.api.Tag;

/**
 * Tests the behaviour of a worker that is attached to a director.
 */
@Tag("slow")
class AttachedWorkerBehaviourTests extends AbstractWorkerBehaviourTests {

	AttachedWorkerBehaviourTests() {
		super(new AttachedTopology());
	}

}
