package io.rpcnet.internal.log;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link WarningThrottle}.
 */
@ExtendWith(OutputCaptureExtension.class)
class WarningThrottleTests {

	@Test
	void whatAPeerSaysStaysWithinItsLine(CapturedOutput output) {
		new WarningThrottle(LoggerFactory.getLogger(getClass())).warn("Closing {}: {}", "a\u001b[2K", "b\nc");
		assertThat(output).contains("Closing a\\u001B[2K: b\\nc");
	}

}
