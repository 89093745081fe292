package io.rpcnet.internal.operations.view;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import io.rpcnet.NodesExtension;
import io.rpcnet.internal.operations.NodeControl;
import io.rpcnet.internal.operations.NodeManagement;
import io.rpcnet.internal.operations.NodeRuntimeHints;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link NodeRuntimeHints} covers all that a node returns to operators as an
 * {@code Object}.
 */
class ViewHintsTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip();

	private final RuntimeHints hints = new RuntimeHints();

	@BeforeEach
	void registerHints() {
		new NodeRuntimeHints().registerHints(this.hints, getClass().getClassLoader());
	}

	@Test
	void eachViewCanBeSerialized() {
		NodeReport report = this.nodes.start(Worker.class, "--rpcnet.server.enabled=true")
			.getBean(NodeManagement.class)
			.report();
		assertThat(NodeReport.VIEWS).allSatisfy((name) -> assertHasHints(report.view(name).getClass()));
	}

	@Test
	void eachResultOfAnActionCanBeSerialized() {
		assertThat(NodeControl.class.getClasses()).isNotEmpty().allSatisfy(this::assertHasHints);
	}

	private void assertHasHints(Class<?> type) {
		assertThat(type.getRecordComponents()).allSatisfy((component) -> assertThat(this.hints).as(type.getName())
			.matches(RuntimeHintsPredicates.reflection().onMethodInvocation(component.getAccessor())));
	}

	@EnableAutoConfiguration
	static class Worker {

	}

}
