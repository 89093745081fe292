package io.rpcnet.behaviour;

/**
 * Tests the behaviour of a worker that is attached to a director.
 */
class AttachedWorkerBehaviourTests extends AbstractWorkerBehaviourTests {

	AttachedWorkerBehaviourTests() {
		super(new AttachedTopology());
	}

}
