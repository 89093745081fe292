package io.rpcnet.endings;

import org.junit.jupiter.api.condition.EnabledForJreRange;

/**
 * Tests for the endings of handlers on virtual threads behind a director.
 */
@EnabledForJreRange(minVersion = 21)
class VirtualThreadDirectorCallEndingsTests extends AbstractCallEndingsTests {

	VirtualThreadDirectorCallEndingsTests() {
		super(true, true);
	}

}
