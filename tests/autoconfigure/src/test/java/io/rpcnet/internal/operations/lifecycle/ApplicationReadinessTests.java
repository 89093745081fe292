package io.rpcnet.internal.operations.lifecycle;

import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import reactor.core.publisher.Flux;
import reactor.test.scheduler.VirtualTimeScheduler;

import io.rpcnet.internal.wire.NodeReadiness;
import io.rpcnet.lifecycle.ReadinessMode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the warning of {@link ApplicationReadiness}.
 */
@ExtendWith(OutputCaptureExtension.class)
class ApplicationReadinessTests {

	private static final String PROPERTY = "'rpcnet.lifecycle.readiness-mode'";

	private static final BiConsumer<NodeReadiness, String> SERVER = (state, reason) -> {
	};

	private final VirtualTimeScheduler time = VirtualTimeScheduler.create();

	@Test
	void nodeWarnsOnceIfItIsNotReadyForAMinute(CapturedOutput output) {
		start(ReadinessMode.LAST_RESORT, SERVER);
		this.time.advanceTimeBy(Duration.ofSeconds(59));
		assertThat(output).doesNotContain(PROPERTY);
		this.time.advanceTimeBy(Duration.ofHours(1));
		assertThat(output).containsOnlyOnce(PROPERTY);
	}

	@Test
	void nodeDoesNotWarnIfItIsReadyOrStoppedOrItsReadinessHasNoEffect(CapturedOutput output) {
		start(ReadinessMode.STRICT, SERVER)
			.onApplicationEvent(new AvailabilityChangeEvent<>(this, ReadinessState.ACCEPTING_TRAFFIC));
		start(ReadinessMode.STRICT, SERVER).stop();
		start(ReadinessMode.OFF, SERVER);
		start(ReadinessMode.STRICT, null);
		this.time.advanceTimeBy(Duration.ofHours(1));
		assertThat(output).doesNotContain(PROPERTY);
	}

	private ApplicationReadiness start(ReadinessMode mode, BiConsumer<NodeReadiness, String> server) {
		ApplicationReadiness readiness = new ApplicationReadiness(mode,
				new ApplicationReadiness.Application(List.of(), (event) -> false, () -> Flux.just(List.of())), server,
				() -> this.time);
		readiness.start();
		return readiness;
	}

}
