package io.rpcnet.internal.operations.lifecycle;

import java.time.Duration;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import reactor.test.scheduler.VirtualTimeScheduler;

import io.rpcnet.internal.connection.control.ReadinessNotices;
import io.rpcnet.lifecycle.ReadinessMode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the warning of {@link ApplicationReadiness}.
 */
@ExtendWith(OutputCaptureExtension.class)
class ApplicationReadinessTests {

	private static final String PROPERTY = "'rpcnet.lifecycle.readiness-mode'";

	private final VirtualTimeScheduler time = VirtualTimeScheduler.create();

	@Test
	void nodeWarnsOnceIfItIsNotReadyForAMinute(CapturedOutput output) {
		start(ReadinessMode.LAST_RESORT, new ReadinessNotices());
		this.time.advanceTimeBy(Duration.ofSeconds(59));
		assertThat(output).doesNotContain(PROPERTY);
		this.time.advanceTimeBy(Duration.ofHours(1));
		assertThat(output).containsOnlyOnce(PROPERTY);
	}

	@Test
	void nodeDoesNotWarnIfItIsReadyOrStoppedOrItsReadinessHasNoEffect(CapturedOutput output) {
		start(ReadinessMode.STRICT, new ReadinessNotices())
			.onApplicationEvent(new AvailabilityChangeEvent<>(this, ReadinessState.ACCEPTING_TRAFFIC));
		start(ReadinessMode.STRICT, new ReadinessNotices()).stop();
		start(ReadinessMode.OFF, new ReadinessNotices());
		start(ReadinessMode.STRICT, null);
		this.time.advanceTimeBy(Duration.ofHours(1));
		assertThat(output).doesNotContain(PROPERTY);
	}

	private ApplicationReadiness start(ReadinessMode mode, ReadinessNotices notices) {
		ApplicationReadiness readiness = new ApplicationReadiness(mode, notices, () -> this.time, (event) -> false,
				false);
		readiness.start();
		return readiness;
	}

}
