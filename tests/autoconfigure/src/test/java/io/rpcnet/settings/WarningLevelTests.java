package io.rpcnet.settings;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.LoggerFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.rpcnet.NodesExtension;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.lifecycle.WarningProperties;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for {@link WarningProperties#failLevel()}.
 */
@ExtendWith(OutputCaptureExtension.class)
class WarningLevelTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone().properties("rpcnet.warnings.fail=true");

	@Test
	void levelTwoIsOnlyLoggedByDefault(CapturedOutput output) {
		this.nodes.start(Traps.class, "--rpcnet.warnings.ignore=hidden-service:old");
		assertThat(output).contains("[hidden-service:new]");
	}

	@Test
	void failureListsOnlyTheWarningsUpToTheLevel() {
		assertThatRuntimeException().isThrownBy(() -> this.nodes.start(Traps.class))
			.withMessageContaining("[hidden-service:old]")
			.withMessageNotContaining("[hidden-service:new]");
	}

	@Test
	void levelIncludesLowerLevels() {
		assertThatRuntimeException().isThrownBy(() -> this.nodes.start(Traps.class, "--rpcnet.warnings.fail-level=2"))
			.withMessageContainingAll("[hidden-service:old]", "[hidden-service:new]");
	}

	@Test
	void levelBelowOneIsRejected() {
		assertThatRuntimeException().isThrownBy(() -> this.nodes.start(Traps.class, "--rpcnet.warnings.fail-level=0"))
			.withMessageContainingAll("rpcnet.warnings.fail-level", "at least 1");
	}

	@Test
	void constructorWithoutLevelUsesTheDefault() {
		assertThat(new WarningProperties(List.of(), true).failLevel()).isOne();
	}

	static class Traps {

		Traps() {
			StartupWarning.HIDDEN_SERVICE.reportFor("old", LoggerFactory.getLogger(Traps.class), "A trap");
			StartupWarning.HIDDEN_SERVICE.atLevel(2).reportFor("new", LoggerFactory.getLogger(Traps.class), "A trap");
		}

	}

}
