package io.rpcnet.behaviour;

/**
 * Tests the behaviour of a member that the caller calls directly.
 */
class MemberBehaviourTests extends AbstractWorkerBehaviourTests {

	MemberBehaviourTests() {
		super(new DirectTopology());
	}

}
