package io.rpcnet;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.Environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link NodesExtension}.
 */
class NodesExtensionTests {

	private static final List<String> events = new CopyOnWriteArrayList<>();

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone();

	@BeforeEach
	void clearEvents() {
		events.clear();
	}

	@Test
	void closesNodesAtTheSameTime() {
		List.of("waiting", "b", "waiting").forEach((name) -> start(this.nodes, name));
		this.nodes.close();
		assertThat(events).endsWith("close b", "close waiting", "close waiting");
	}

	@Test
	void whenANodeFailsToCloseThenClosesTheOthersAndDeletesDirectories() {
		Path directory = this.nodes.newDirectory();
		List.of("a", "broken", "c").forEach((name) -> start(this.nodes, name));
		assertThatThrownBy(this.nodes::close).hasMessageContaining("Cannot close");
		assertThat(events).contains("close a", "close broken", "close c");
		assertThat(directory).doesNotExist();
	}

	@Test
	void propertiesOverrideDefaultsAndArgumentsOverrideProperties() {
		this.nodes.properties("rpcnet.server.port=1", "test.name=property");
		Environment environment = this.nodes.start(Object.class, "--test.name=argument").getEnvironment();
		assertThat(environment.getProperty("rpcnet.server.port")).isEqualTo("1");
		assertThat(environment.getProperty("test.name")).isEqualTo("argument");
	}

	@Test
	void whenFieldIsNotStaticThenClosesAfterEachTest() {
		assertThat(run(InstanceField.class)).containsExactly("start a", "close a", "start a", "close a");
	}

	@Test
	void whenFieldIsStaticThenClosesAfterNestedClassesAndBeforeOuterExtensions() {
		assertThat(run(StaticField.class)).containsExactly("start a", "start a", "check", "close a", "close a",
				"check");
	}

	@Test
	void whenTestsShareAnInstanceThenClosesAfterTheClass() {
		assertThat(run(SharedInstance.class)).containsExactly("start a", "start a", "close a", "close a");
	}

	private static List<String> run(Class<?> testClass) {
		EngineTestKit.engine("junit-jupiter")
			.selectors(DiscoverySelectors.selectClass(testClass))
			.execute()
			.allEvents()
			.assertStatistics((statistics) -> statistics.failed(0));
		return events;
	}

	private static void start(NodesExtension nodes, String name) {
		events.add("start " + name);
		nodes.start(Object.class, (builder) -> builder.contextFactory((type) -> recordingContext(name)));
	}

	private static ConfigurableApplicationContext recordingContext(String name) {
		return new GenericApplicationContext() {

			@Override
			public void close() {
				super.close();
				if (name.equals("waiting")) {
					Awaitility.await().until(() -> events.contains("close b"));
				}
				events.add("close " + name);
				if (name.equals("broken")) {
					throw new IllegalStateException("Cannot close");
				}
			}

		};
	}

	static class InstanceField {

		@RegisterExtension
		private final NodesExtension nodes = NodesExtension.standalone();

		@RepeatedTest(2)
		void startsNode() {
			start(this.nodes, "a");
		}

	}

	@TestInstance(TestInstance.Lifecycle.PER_CLASS)
	static class SharedInstance extends InstanceField {

	}

	@ExtendWith(Check.class)
	static class StaticField {

		@RegisterExtension
		private static final NodesExtension nodes = NodesExtension.standalone();

		@Test
		void startsNode() {
			start(nodes, "a");
		}

		@Nested
		class Inner {

			@Test
			void startsNode() {
				start(nodes, "a");
			}

		}

	}

	/** Stands in for the checks for leaks and blocking calls. */
	static class Check implements AfterAllCallback {

		@Override
		public void afterAll(ExtensionContext context) {
			events.add("check");
		}

	}

}
