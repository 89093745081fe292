package io.rpcnet.endings;

import org.junit.jupiter.api.Tag;

/**
 * Tests for the endings of calls through a director.
 */
@Tag("slow")
class DirectorCallEndingsTests extends AbstractCallEndingsTests {

	DirectorCallEndingsTests() {
		super(true, false);
	}

}
