package io.rpcnet.internal.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Operators;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LateResults}.
 */
class LateResultsTests {

	@Test
	void bufferThatReactorDropsIsReleased() {
		ByteBuf result = Unpooled.copyInt(1);
		Operators.onNextDropped(result, LateResults.HOOK);
		assertThat(result.refCnt()).isZero();
	}

}
