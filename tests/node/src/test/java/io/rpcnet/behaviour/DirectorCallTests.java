package io.rpcnet.behaviour;

import org.junit.jupiter.api.Tag;

/**
 * Tests calls over RSocket through a director.
 */
@Tag("slow")
class DirectorCallTests extends AbstractCallBehaviourTests {

	DirectorCallTests() {
		super(new DirectorTopology());
	}

}
