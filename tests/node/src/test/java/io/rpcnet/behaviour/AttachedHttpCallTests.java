package io.rpcnet.behaviour;

import org.junit.jupiter.api.Tag;

/**
 * Tests calls over HTTP through a director to an attached worker, which gets no tokens.
 */
@Tag("slow")
class AttachedHttpCallTests extends AbstractHttpCallBehaviourTests {

	AttachedHttpCallTests() {
		super(new HttpDirectorTopology(WebStack.MVC, new AttachedTopology()), "rpcnet.director.withhold-tokens=true");
	}

}
