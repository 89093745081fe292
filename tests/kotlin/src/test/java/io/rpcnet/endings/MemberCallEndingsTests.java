package io.rpcnet.endings;

/**
 * Tests for the endings of calls to a member.
 */
class MemberCallEndingsTests extends AbstractCallEndingsTests {

	MemberCallEndingsTests() {
		super(false, false);
	}

}
