package io.rpcnet.internal.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CallerIntroduction}.
 */
class CallerIntroductionTests {

	@Test
	void serverReadsWhatTheClientWrote() {
		assertThat(sent(new CallerIntroduction(false, "web-1")).nodeId()).isEqualTo("web-1");
		assertThat(sent(CallerIntroduction.COUNTING_MEMBER).countsItself()).isTrue();
	}

	@Test
	void idThatIsTooLongIsIgnored() {
		assertThat(sent(new CallerIntroduction(false, "x".repeat(129)))).isEqualTo(CallerIntroduction.EXTERNAL);
	}

	private static CallerIntroduction sent(CallerIntroduction introduction) {
		ByteBuf metadata = Unpooled.wrappedBuffer(new byte[256]).clear();
		introduction.writeTo(metadata);
		return CallerIntroduction.read(metadata);
	}

}
