package io.rpcnet.behaviour;

/**
 * Tests calls over RSocket to a member.
 */
class MemberCallTests extends AbstractCallBehaviourTests {

	MemberCallTests() {
		super(new DirectTopology());
	}

}
