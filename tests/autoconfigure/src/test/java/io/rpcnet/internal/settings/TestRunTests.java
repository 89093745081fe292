package io.rpcnet.internal.settings;

import java.util.Map;

import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.test.context.TestContextManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link TestRun}. {@code TwoNodesTests} has whole applications.
 */
class TestRunTests {

	private static final String SEEDS = "rpcnet.cluster.seeds";

	private final StandardEnvironment environment = new StandardEnvironment();

	@Test
	void applicationOutsideOfTestsKnowsItsSettings() {
		assertThat(TestRun.isUnawareOf(SEEDS, this.environment)).isFalse();
	}

	@Test
	void springBootMarksItsTests() {
		ApplicationContext test = new TestContextManager(Generated.class).getTestContext().getApplicationContext();
		assertThat(TestRun.isUnawareOf(SEEDS, (ConfigurableEnvironment) test.getEnvironment())).isTrue();
	}

	@Test
	void testKnowsNothingThatFilesOrTheSystemSet() {
		mark();
		add(false, "Config resource 'class path resource [application-local.yml]'", SEEDS, "a:1");
		assertThat(TestRun.isUnawareOf(SEEDS, this.environment)).isTrue();
	}

	@Test
	void testKnowsWhatItSetsItself() {
		mark();
		add(true, "Dynamic Test Properties", SEEDS + "[0]", "a:1");
		assertThat(TestRun.isUnawareOf(SEEDS, this.environment)).isFalse();
	}

	@Test
	void testKnowsTheFilesOfItsProfiles() {
		mark();
		add(true, "test", "spring.profiles.active[0]", "it");
		add(false, "Config resource 'class path resource [application-it.yml]'", SEEDS, "a:1");
		assertThat(TestRun.isUnawareOf(SEEDS, this.environment)).isFalse();
	}

	private void mark() {
		add(true, "Inlined Test Properties", "org.springframework.boot.test.context.SpringBootTestContextBootstrapper",
				"true");
	}

	private void add(boolean first, String source, String name, String value) {
		MapPropertySource added = new MapPropertySource(source, Map.of(name, value));
		if (first) {
			this.environment.getPropertySources().addFirst(added);
		}
		else {
			this.environment.getPropertySources().addLast(added);
		}
	}

	@SpringBootTest
	static class Generated {

		@Configuration(proxyBeanMethods = false)
		static class Application {

		}

	}

}
