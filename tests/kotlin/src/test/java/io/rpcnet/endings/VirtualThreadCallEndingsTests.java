package io.rpcnet.endings;

import org.junit.jupiter.api.condition.EnabledForJreRange;

/**
 * Tests for the endings of handlers on virtual threads.
 */
@EnabledForJreRange(minVersion = 21)
class VirtualThreadCallEndingsTests extends AbstractCallEndingsTests {

	VirtualThreadCallEndingsTests() {
		super(false, true);
	}

}
