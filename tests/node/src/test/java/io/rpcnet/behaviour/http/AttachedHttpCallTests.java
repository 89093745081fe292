package io.rpcnet.behaviour.http;

import org.junit.jupiter.api.Tag;

import io.rpcnet.behaviour.AttachedTopology;

/**
 * Tests calls over HTTP through a director to an attached worker, which gets no tokens.
 */
@Tag("slow")
class AttachedHttpCallTests extends AbstractHttpCallBehaviourTests {

	AttachedHttpCallTests() {
		super(new HttpDirectorTopology(WebStack.MVC, new AttachedTopology()));
	}

}
