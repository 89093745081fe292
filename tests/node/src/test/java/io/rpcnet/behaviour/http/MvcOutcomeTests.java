package io.rpcnet.behaviour.http;

import org.junit.jupiter.api.Tag;

/**
 * Tests the statuses and the input of calls on Spring MVC.
 */
@Tag("slow")
class MvcOutcomeTests extends AbstractHttpOutcomeTests {

	MvcOutcomeTests() {
		super(WebStack.MVC, false);
	}

}
