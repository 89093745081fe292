package io.rpcnet.behaviour;

import org.junit.jupiter.api.Tag;

/**
 * Tests the behaviour of a member behind a director.
 */
@Tag("slow")
class MemberBehindDirectorBehaviourTests extends AbstractWorkerBehaviourTests {

	MemberBehindDirectorBehaviourTests() {
		super(new DirectorTopology());
	}

}
