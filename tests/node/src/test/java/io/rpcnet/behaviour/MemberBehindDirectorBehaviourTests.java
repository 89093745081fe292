package io.rpcnet.behaviour;

/**
 * Tests the behaviour of a member behind a director.
 */
class MemberBehindDirectorBehaviourTests extends AbstractWorkerBehaviourTests {

	MemberBehindDirectorBehaviourTests() {
		super(new DirectorTopology());
	}

}
